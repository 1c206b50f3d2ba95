package dev.keelson.orchestrator.endpoint.write;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.schema.Field;
import dev.keelson.orchestrator.schema.ListShape;
import dev.keelson.orchestrator.schema.ScalarShape;
import dev.keelson.orchestrator.schema.Shape;
import dev.keelson.orchestrator.schema.StructShape;

/**
 * Gives an applied list item that lacks its key an empty one. Kubernetes' schema has that default for the required
 * strings of built-in kinds, so it is validation that reports a container without a name.
 */
final class RequiredKeys {
  private RequiredKeys() {}

  static void fill(JsonNode value, Shape shape) {
    if (shape instanceof StructShape struct && !struct.isCustom()) {
      value.properties().forEach(entry ->
          struct.field(entry.getKey()).ifPresent(field -> fill(entry.getValue(), field.shape())));
    } else if (shape instanceof ListShape list && list.items() instanceof StructShape struct && value.isArray()) {
      for (var item : value) {
        if (item instanceof ObjectNode object && list.keys().stream().noneMatch(object::has)) {
          list.keys().stream().filter(key -> struct.field(key).filter(RequiredKeys::isRequiredString).isPresent())
              .forEach(key -> object.put(key, ""));
        }
        fill(item, struct);
      }
    }
  }

  private static boolean isRequiredString(Field field) {
    return field.shape() == ScalarShape.STRING && !field.omitEmpty() && !field.pointer();
  }
}
