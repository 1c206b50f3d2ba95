package dev.keelson.orchestrator.apply.typed;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.schema.AnyShape;
import dev.keelson.orchestrator.schema.ListShape;
import dev.keelson.orchestrator.schema.MapShape;
import dev.keelson.orchestrator.schema.ScalarShape;
import dev.keelson.orchestrator.schema.Shape;
import dev.keelson.orchestrator.schema.StructShape;
import dev.keelson.orchestrator.value.Trees;

/** Removes nulls that a merge or removal has left. Nulls stay in maps, free-form JSON and custom resources. */
public final class Nulls {
  private Nulls() {}

  /** Returns a copy without nulls, which may share parts with the argument. */
  public static ObjectNode dropped(ObjectNode object, Shape shape) {
    if (shape instanceof StructShape struct && struct.isCustom()) {
      var copy = Trees.shallowCopy(object);
      return object.get("metadata") instanceof ObjectNode metadata
          ? copy.set("metadata", dropped(metadata, FieldType.of(shape).member("metadata").shape())) : copy;
    }
    var kept = JsonNodeFactory.instance.objectNode();
    for (var member : object.properties()) {
      if (!member.getValue().isNull() || shape instanceof MapShape) {
        kept.set(member.getKey(), value(member.getValue(), FieldType.of(shape).member(member.getKey()).shape()));
      }
    }
    return kept;
  }

  private static JsonNode value(JsonNode value, Shape shape) {
    return switch (shape) {
      case StructShape _, MapShape _ -> value instanceof ObjectNode object ? dropped(object, shape) : value;
      case ListShape list -> value.isArray() ? items(value, list.items()) : value;
      case ScalarShape _, AnyShape _ -> value;
    };
  }

  private static JsonNode items(JsonNode list, Shape shape) {
    var kept = JsonNodeFactory.instance.arrayNode(list.size());
    list.forEach(item -> kept.add(value(item, shape)));
    return kept;
  }
}
