package dev.keelson.orchestrator.custom.validation;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.types.apiextensions.v1.JSONSchemaProps;
import java.util.Optional;

/** Determines the JSON schema type of a value. */
final class Types {
  /** Above this value, a floating-point number may be a rounded integer. */
  private static final double EXACT_MAX = 0x1p53 - 1;

  private Types() {}

  static Optional<FieldError> mismatch(String path, JsonNode value, JSONSchemaProps schema) {
    var wanted = schema.xKubernetesIntOrString() ? "integer,string" : schema.type();
    var type = of(value);
    boolean fits = wanted.isEmpty() || wanted.equals(type)
        || (wanted.equals("number") && type.equals("integer"))
        || (wanted.equals("integer,string") && wanted.contains(type));
    return fits ? Optional.empty() : Optional.of(SchemaErrors.type(path, type, wanted));
  }

  private static String of(JsonNode value) {
    return switch (value.getNodeType()) {
      case STRING -> "string";
      case BOOLEAN -> "boolean";
      case NUMBER -> isInteger(value) ? "integer" : "number";
      case OBJECT -> "object";
      case ARRAY -> "array";
      case NULL, MISSING, POJO, BINARY -> "null";
    };
  }

  /** Whether a client can decode it into an int64. 2.0 counts, because it is stored as 2. */
  private static boolean isInteger(JsonNode number) {
    return number.isIntegralNumber() ? number.canConvertToLong()
        : number.canConvertToExactIntegral() && Math.abs(number.doubleValue()) <= EXACT_MAX;
  }

  /** 1 and 1.0 are the same. */
  static boolean same(JsonNode one, JsonNode other) {
    return (one.isNumber() && other.isNumber())
        ? one.decimalValue().compareTo(other.decimalValue()) == 0
        : one.equals(other);
  }
}
