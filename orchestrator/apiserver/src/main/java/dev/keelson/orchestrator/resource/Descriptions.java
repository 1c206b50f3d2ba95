package dev.keelson.orchestrator.resource;

import dev.keelson.orchestrator.types.apiextensions.v1.JSONSchemaProps;
import java.util.List;

/** Removes descriptions from a schema: they are most of its size, and not needed for validation. */
final class Descriptions {
  private Descriptions() {}

  /** Modifies and returns the schema. A member named "description" in a default value stays. */
  static JSONSchemaProps strip(JSONSchemaProps schema) {
    if (schema.isPresent()) {
      schema.removeDescription().properties().values().forEach(Descriptions::strip);
      strip(JSONSchemaProps.of(schema.items()));
      strip(JSONSchemaProps.of(schema.additionalProperties()));
      strip(schema.not());
      List.of(schema.allOf(), schema.anyOf(), schema.oneOf()).forEach(list -> list.forEach(Descriptions::strip));
    }
    return schema;
  }
}
