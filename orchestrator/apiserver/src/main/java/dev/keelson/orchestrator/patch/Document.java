package dev.keelson.orchestrator.patch;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.value.Trees;

/** The document that a JSON patch changes. One request's thread uses an instance. */
final class Document {
  private final ByteBudget copied = new ByteBudget(Limits.COPIED_BYTES_MAX);
  private final ByteBudget moved = new ByteBudget(Limits.MOVED_BYTES_MAX);
  private JsonNode root;

  Document(ObjectNode root) {
    this.root = root;
  }

  JsonNode root() {
    return root;
  }

  /** Inserts {@code value} itself, not a copy. */
  void add(Pointer path, JsonNode value) {
    var parent = parent(path);
    requireShallow(path, value);
    switch (parent) {
      case ObjectNode object -> object.set(path.last(), value);
      case ArrayNode array -> array.insert(insertionIndex(array, path.last()), value);
      default -> throw PatchRefusals.inapplicable();
    }
  }

  JsonNode remove(Pointer path) {
    var removed = switch (parent(path)) {
      case ObjectNode object -> object.remove(path.last());
      case ArrayNode array -> array.remove(indexOf(array, path.last()));
      default -> null;
    };
    if (removed == null) {
      throw PatchRefusals.inapplicable();
    }
    return removed;
  }

  void replace(Pointer path, JsonNode value) {
    requireShallow(path, value);
    if (path.isRoot()) {
      root = value;
      return;
    }
    switch (parent(path)) {
      case ObjectNode object -> object.set(path.last(), value);
      case ArrayNode array -> array.set(indexOf(array, path.last()), value);
      default -> throw PatchRefusals.inapplicable();
    }
  }

  void move(Pointer from, Pointer path) {
    var value = remove(from);
    moved.charge(value);
    add(path, value);
  }

  void copy(Pointer from, Pointer path) {
    var value = valueAt(from);
    copied.charge(value);
    add(path, value.deepCopy());
  }

  boolean has(Pointer path, JsonNode expected) {
    return Trees.same(path.isRoot() ? root : valueAt(path), expected);
  }

  /** Returns JSON null for a missing member. */
  private JsonNode valueAt(Pointer path) {
    var value = switch (parent(path)) {
      case ObjectNode object -> object.get(path.last());
      case ArrayNode array -> array.get(indexOf(array, path.last()));
      default -> throw PatchRefusals.inapplicable();
    };
    return value == null ? NullNode.instance : value;
  }

  /** Returns the object or array that contains the path's target. */
  private JsonNode parent(Pointer path) {
    if (path.isRoot()) {
      throw PatchRefusals.inapplicable();
    }
    var current = root;
    for (var token : path.parents()) {
      current = current instanceof ArrayNode array ? array.get(indexOf(array, token)) : current.get(token);
      if (current == null) {
        throw PatchRefusals.inapplicable();
      }
    }
    return current;
  }

  private static int indexOf(ArrayNode array, String token) {
    var index = number(token);
    var resolved = index < 0 ? index + array.size() : index;
    if (resolved < 0 || resolved >= array.size()) {
      throw PatchRefusals.inapplicable();
    }
    return resolved;
  }

  private static int insertionIndex(ArrayNode array, String token) {
    if (token.equals("-")) {
      return array.size();
    }
    var index = number(token);
    var resolved = index < 0 ? index + array.size() + 1 : index;
    if (resolved < 0 || resolved > array.size()) {
      throw PatchRefusals.inapplicable();
    }
    return resolved;
  }

  private static int number(String token) {
    try {
      return Integer.parseInt(token);
    } catch (NumberFormatException notAnIndex) {
      throw PatchRefusals.inapplicable();
    }
  }

  private static void requireShallow(Pointer path, JsonNode value) {
    if (Trees.deeperThan(value, Limits.DEPTH_MAX - path.tokens().size())) {
      throw PatchRefusals.inapplicable();
    }
  }
}
