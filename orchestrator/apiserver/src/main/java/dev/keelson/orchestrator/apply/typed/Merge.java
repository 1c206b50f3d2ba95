package dev.keelson.orchestrator.apply.typed;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.schema.ListShape;
import dev.keelson.orchestrator.schema.Shape;

/**
 * Merges an applied configuration into an object: its leaves replace existing ones, everything else stays
 * (structured-merge-diff's Merge). The result shares parts with both; neither is changed.
 */
public final class Merge {
  static final JsonNode MISSING = MissingNode.getInstance();

  private Merge() {}

  public static ObjectNode of(ObjectNode live, ObjectNode desired, Shape shape) {
    return members(live, desired, FieldType.of(shape));
  }

  /** Merges two values; the result is missing if both are missing. */
  public static JsonNode value(JsonNode live, JsonNode desired, FieldType type) {
    if (live.isEmpty() && desired.isEmpty()) {
      return desired.isMissingNode() ? live : desired;
    }
    if (type.isMap(live, desired)) {
      return members(live, desired, type);
    }
    if (type.isList(live, desired)) {
      return items(live, desired, type);
    }
    return desired.isMissingNode() ? live : desired;
  }

  private static ObjectNode members(JsonNode live, JsonNode desired, FieldType type) {
    var merged = JsonNodeFactory.instance.objectNode();
    for (var member : live.properties()) {
      var name = member.getKey();
      var value = member.getValue();
      merged.set(name, desired.has(name) ? value(value, desired.path(name), type.member(name)) : value);
    }
    for (var member : desired.properties()) {
      if (!live.has(member.getKey())) {
        merged.set(member.getKey(), member.getValue());
      }
    }
    return merged;
  }

  private static ArrayNode items(JsonNode live, JsonNode desired, FieldType type) {
    var list = (ListShape) type.shape();
    return new ItemMerge(IdentifiedItems.of(live, list), IdentifiedItems.of(desired, list), type.item()).merged();
  }
}
