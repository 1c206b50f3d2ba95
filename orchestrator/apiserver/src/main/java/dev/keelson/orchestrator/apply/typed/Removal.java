package dev.keelson.orchestrator.apply.typed;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.apply.fieldpath.FieldSet;
import dev.keelson.orchestrator.apply.fieldpath.PathElement;
import dev.keelson.orchestrator.schema.ListShape;
import dev.keelson.orchestrator.schema.Shape;

/**
 * Removes a set of fields from an object (structured-merge-diff's RemoveItems). Containers that become empty are
 * replaced by null. The result shares the remaining parts.
 */
public final class Removal {
  private Removal() {}

  public static ObjectNode of(ObjectNode object, FieldSet fields, Shape shape) {
    return inside(object, fields, FieldType.of(shape)) instanceof ObjectNode kept
        ? kept
        : JsonNodeFactory.instance.objectNode();
  }

  private static JsonNode inside(JsonNode value, FieldSet fields, FieldType type) {
    if (type.isMap(value, value)) {
      return members(value, fields, type);
    }
    return type.isList(value, value) ? items(value, fields, type) : value;
  }

  private static JsonNode members(JsonNode object, FieldSet fields, FieldType type) {
    var kept = JsonNodeFactory.instance.objectNode();
    for (var member : object.properties()) {
      var element = new PathElement.Name(member.getKey());
      if (!fields.has(element)) {
        var below = fields.below(element);
        var value = member.getValue();
        kept.set(member.getKey(), below.isEmpty() ? value : inside(value, below, type.member(member.getKey())));
      }
    }
    return kept.isEmpty() ? NullNode.instance : kept;
  }

  private static JsonNode items(JsonNode list, FieldSet fields, FieldType type) {
    var kept = JsonNodeFactory.instance.arrayNode();
    for (var item : list) {
      var element = ItemIdentity.of((ListShape) type.shape(), item);
      if (element.map(fields::has).orElse(false)) {
        continue;
      }
      var below = element.map(fields::below).orElse(FieldSet.EMPTY);
      kept.add(below.isEmpty() ? item : inside(item, below, type.item()));
    }
    return kept.isEmpty() ? NullNode.instance : kept;
  }
}
