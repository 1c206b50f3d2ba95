package dev.keelson.orchestrator.apply.typed;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.apply.fieldpath.PathElement;
import dev.keelson.orchestrator.schema.ListShape;
import dev.keelson.orchestrator.schema.Shape;
import dev.keelson.orchestrator.schema.StructShape;
import dev.keelson.orchestrator.value.Trees;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** Reverts one change in an object that may have changed again since, by a three-way merge. */
public final class Inverse {
  private final List<String> conflicts = new ArrayList<>();

  /**
   * The object without the change.
   *
   * @param object shares parts with the arguments
   * @param conflicts the paths of fields that changed again; they have their value from before the change
   */
  public record Result(ObjectNode object, List<String> conflicts) {}

  private Inverse() {}

  public static Result of(ObjectNode before, ObjectNode after, ObjectNode live, Shape shape) {
    var inverse = new Inverse();
    var object = inverse.members(before, after, live, FieldType.of(shape), "");
    return new Result(object, List.copyOf(inverse.conflicts));
  }

  private JsonNode value(JsonNode before, JsonNode after, JsonNode live, FieldType type, String path) {
    if (Trees.same(before, after)) {
      return live;
    }
    if (Trees.same(live, after) || Trees.same(live, before)) {
      return before;
    }
    var sides = List.of(before, after, live);
    JsonNode merged;
    if (sides.stream().allMatch(side -> hasMembers(side, type))) {
      merged = members(before, after, live, type, path);
    } else if (type.shape() instanceof ListShape list && sides.stream().allMatch(side -> hasItems(side, type, list))) {
      merged = items(IdentifiedItems.of(before, list), IdentifiedItems.of(after, list), IdentifiedItems.of(live, list),
          type, path);
    } else {
      conflicts.add(path);
      return before;
    }
    return merged.isEmpty() && (before.isMissingNode() || live.isMissingNode()) ? Merge.MISSING : merged;
  }

  /** A struct that was added or removed counts as a whole: half of a container or a probe is not valid. */
  private static boolean hasMembers(JsonNode side, FieldType type) {
    return type.isMap(side, JsonNodeFactory.instance.objectNode())
        && (!(type.shape() instanceof StructShape) || type.orZero(side).isObject());
  }

  /** Items without a key, or with the same one, cannot be told apart. */
  private static boolean hasItems(JsonNode side, FieldType type, ListShape list) {
    return type.isList(side, side) && IdentifiedItems.of(side, list).byElement().size() == side.size();
  }

  private ObjectNode members(JsonNode before, JsonNode after, JsonNode live, FieldType type, String path) {
    var merged = JsonNodeFactory.instance.objectNode();
    Stream.of(live, before).flatMap(JsonNode::propertyStream).map(Map.Entry::getKey).distinct().forEach(name -> {
      var value = value(before.path(name), after.path(name), live.path(name), type.member(name), path + "." + name);
      if (!value.isMissingNode()) {
        merged.set(name, value);
      }
    });
    return merged;
  }

  private JsonNode items(
      IdentifiedItems before, IdentifiedItems after, IdentifiedItems live, FieldType type, String path) {
    var values = new HashMap<PathElement, JsonNode>();
    Stream.concat(live.elements().stream(), before.elements().stream()).distinct().forEach(key ->
        values.put(key, value(before.get(key), after.get(key), live.get(key), type.item(), path + key.shown())));
    boolean reordered = !before.elements().stream().filter(after::has).toList()
        .equals(after.elements().stream().filter(before::has).toList());
    // Only the order is left to merge. The second list decides it for the items that both have.
    var whole = new FieldType(type.item().shape(), true, Merge.MISSING);
    return new ItemMerge(ordered(values, reordered ? live : before, type),
        ordered(values, reordered ? before : live, type), whole).merged();
  }

  private static IdentifiedItems ordered(Map<PathElement, JsonNode> values, IdentifiedItems order, FieldType type) {
    var items = order.elements().stream().map(key -> values.getOrDefault(key, Merge.MISSING))
        .filter(value -> !value.isMissingNode()).toList();
    return IdentifiedItems.of(JsonNodeFactory.instance.arrayNode().addAll(items), (ListShape) type.shape());
  }
}
