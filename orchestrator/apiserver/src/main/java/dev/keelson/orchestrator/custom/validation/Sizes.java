package dev.keelson.orchestrator.custom.validation;

import com.fasterxml.jackson.databind.node.IntNode;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.types.apiextensions.v1.JSONSchemaProps;
import java.util.List;
import java.util.OptionalLong;

/** Checks the number of items and properties. */
final class Sizes {
  private Sizes() {}

  static void checkItemCount(String path, int size, JSONSchemaProps schema, List<FieldError> errors) {
    check(path, size, schema.minItems(), schema.maxItems(), "items", errors);
  }

  static void checkPropertyCount(String path, int size, JSONSchemaProps schema, List<FieldError> errors) {
    check(path, size, schema.minProperties(), schema.maxProperties(), "properties", errors);
  }

  private static void check(
      String path, int size, OptionalLong min, OptionalLong max, String noun, List<FieldError> errors) {
    long most = max.orElse(Integer.MAX_VALUE);
    if (size > most) {
      errors.add(FieldError.tooMany(path, size, (int) most));
    }
    long least = min.orElse(0);
    if (size < least) {
      errors.add(SchemaErrors.invalid(path, IntNode.valueOf(size), "should have at least " + least + " " + noun));
    }
  }
}
