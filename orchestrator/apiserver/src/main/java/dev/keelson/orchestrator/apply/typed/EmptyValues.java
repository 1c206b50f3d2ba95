package dev.keelson.orchestrator.apply.typed;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.schema.ListShape;
import dev.keelson.orchestrator.schema.StructShape;
import dev.keelson.orchestrator.value.Trees;

/**
 * Restores the objects and lists that {@link Removal} has emptied although a manager still wants them. To many
 * controllers, {@code {}} means "on" or "all", and a missing field "off" or "none".
 */
public final class EmptyValues {
  private EmptyValues() {}

  /** Changes none of its arguments. {@code merged} is the object before the removal. */
  public static ObjectNode restored(ObjectNode pruned, ObjectNode merged, ObjectNode desired, StructShape shape) {
    // In a built-in kind, an empty member of a union, such as rollingUpdate, would conflict with its replacement.
    var kept = shape.isCustom() ? (ObjectNode) emptied(pruned, merged, FieldType.of(shape)) : pruned;
    return Merge.of(kept, desired, shape);
  }

  private static JsonNode emptied(JsonNode pruned, JsonNode merged, FieldType type) {
    if (Trees.isShared(pruned, merged)) {
      return pruned;
    }
    if (merged.isObject()) {
      var object = JsonNodeFactory.instance.objectNode();
      pruned.forEachEntry((name, value) -> object.set(name, emptied(value, merged.path(name), type.member(name))));
      return object;
    }
    if (merged.isArray() && type.shape() instanceof ListShape list) {
      var before = IdentifiedItems.of(merged, list);
      var items = JsonNodeFactory.instance.arrayNode();
      pruned.forEach(item ->
          items.add(emptied(item, ItemIdentity.of(list, item).map(before::get).orElse(item), type.item())));
      return items;
    }
    return pruned;
  }
}
