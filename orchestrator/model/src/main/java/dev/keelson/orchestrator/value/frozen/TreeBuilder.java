package dev.keelson.orchestrator.value.frozen;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.util.Arrays;

/**
 * Builds frozen trees from the leaves up. The parts of unfinished containers are on a stack, and a container is only
 * allocated if there is none with the same parts. One parsing or freezing call uses an instance.
 */
final class TreeBuilder {
  private static final Interner<JsonNode> CONTAINERS = new Interner<>(13);
  private static final Interner<MemberNames> NAMES = new Interner<>(11);

  private String[] names = new String[32];
  private JsonNode[] values = new JsonNode[32];
  private int top;
  /** The stack index of the first part of the container being finished. */
  private int base;
  private int created;

  /** How many containers were new so far. */
  int created() {
    return created;
  }

  /** Begins a container. Pass the result to {@link #object} or {@link #array}. */
  int mark() {
    return top;
  }

  /** @param value frozen or a scalar */
  void add(String name, JsonNode value) {
    if (top == values.length) {
      names = Arrays.copyOf(names, 2 * top);
      values = Arrays.copyOf(values, 2 * top);
    }
    names[top] = name;
    values[top++] = value;
  }

  void add(JsonNode item) {
    add("", item);
  }

  JsonNode object(int mark) {
    base = mark;
    int hash = 0;
    for (int i = mark; i < top; i++) {
      hash += names[i].hashCode() ^ values[i].hashCode();
    }
    var object = CONTAINERS.find(hash, this, TreeBuilder::isObject);
    if (object == null) {
      var shared = memberNames();
      if (shared.hasDuplicates()) {
        return withLastValues();
      }
      created++;
      object = CONTAINERS.add(hash, new FrozenObject(new Members(shared, Arrays.copyOfRange(values, mark, top)), hash));
    }
    top = mark;
    return object;
  }

  JsonNode array(int mark) {
    base = mark;
    int hash = 1;
    for (int i = mark; i < top; i++) {
      hash = 31 * hash + values[i].hashCode();
    }
    var array = CONTAINERS.find(hash, this, TreeBuilder::isArray);
    if (array == null) {
      created++;
      array = CONTAINERS.add(hash, new FrozenArray(Arrays.copyOfRange(values, mark, top), hash));
    }
    top = mark;
    return array;
  }

  private MemberNames memberNames() {
    int hash = 1;
    for (int i = base; i < top; i++) {
      hash = 31 * hash + names[i].hashCode();
    }
    var known = NAMES.find(hash, this, TreeBuilder::hasNames);
    return known != null ? known : NAMES.add(hash, new MemberNames(Arrays.copyOfRange(names, base, top)));
  }

  /** As in Jackson, a repeated name keeps its first position and gets its last value. */
  private JsonNode withLastValues() {
    var distinct = JsonNodeFactory.instance.objectNode();
    for (int i = base; i < top; i++) {
      distinct.replace(names[i], values[i]);
    }
    top = base;
    distinct.forEachEntry(this::add);
    return object(base);
  }

  private boolean isObject(JsonNode known) {
    if (!(known instanceof FrozenObject object) || !hasNames(object.members().names())) {
      return false;
    }
    for (int i = base; i < top; i++) {
      if (!isSame(values[i], object.members().value(i - base))) {
        return false;
      }
    }
    return true;
  }

  private boolean hasNames(MemberNames known) {
    if (known.size() != top - base) {
      return false;
    }
    for (int i = base; i < top; i++) {
      if (!names[i].equals(known.get(i - base))) {
        return false;
      }
    }
    return true;
  }

  private boolean isArray(JsonNode known) {
    if (!known.isArray() || known.size() != top - base) {
      return false;
    }
    for (int i = base; i < top; i++) {
      if (!isSame(values[i], known.get(i - base))) {
        return false;
      }
    }
    return true;
  }

  @SuppressWarnings("ReferenceEquality") // equals would walk the subtree, and ignore the order of its members
  private static boolean isSame(JsonNode one, JsonNode other) {
    return one == other || (one.isValueNode() && one.equals(other));
  }
}
