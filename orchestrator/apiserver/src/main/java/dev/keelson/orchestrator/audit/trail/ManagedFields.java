package dev.keelson.orchestrator.audit.trail;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.value.Trees;

/** Implements the audit policy's {@code omitManagedFields}. */
final class ManagedFields {
  private ManagedFields() {}

  /** Returns an object, list or table without managedFields. The argument stays unchanged for the client. */
  static JsonNode omit(JsonNode document) {
    if (!(document instanceof ObjectNode object)) {
      return document;
    }
    var copy = Trees.shallowCopy(object);
    var kind = object.path("kind").asText();
    if (object.get("metadata") instanceof ObjectNode metadata) {
      copy.set("metadata", Trees.shallowCopy(metadata).without("managedFields"));
    }
    if (kind.endsWith("List") && object.path("items").isArray()) {
      copy.putArray("items").addAll(object.path("items").valueStream().map(ManagedFields::omit).toList());
    }
    if (kind.equals("Table") && object.path("rows").isArray()) {
      copy.putArray("rows").addAll(object.path("rows").valueStream().map(ManagedFields::omitInRow).toList());
    }
    return copy;
  }

  private static JsonNode omitInRow(JsonNode row) {
    return row instanceof ObjectNode cells && row.has("object")
        ? Trees.shallowCopy(cells).set("object", omit(row.path("object"))) : row;
  }
}
