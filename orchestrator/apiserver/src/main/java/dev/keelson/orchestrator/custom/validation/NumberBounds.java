package dev.keelson.orchestrator.custom.validation;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.status.FieldError;
import dev.keelson.orchestrator.types.apiextensions.v1.JSONSchemaProps;
import java.math.BigDecimal;
import java.util.List;

/** Checks the limits of numbers. */
final class NumberBounds {
  private NumberBounds() {}

  static void check(String path, JsonNode value, JSONSchemaProps schema, List<FieldError> errors, Release release) {
    var number = value.decimalValue();
    if (schema.hasMaximum()) {
      var maximum = exact(schema, JSONSchemaProps.MAXIMUM_FIELD);
      boolean exclusive = schema.exclusiveMaximum();
      if (number.compareTo(maximum) >= (exclusive ? 0 : 1)) {
        errors.add(SchemaErrors.invalid(path, value,
            (exclusive ? "should be less than " : "should be less than or equal to ") + text(maximum)));
      }
    }
    if (schema.hasMinimum()) {
      var minimum = exact(schema, JSONSchemaProps.MINIMUM_FIELD);
      boolean exclusive = schema.exclusiveMinimum();
      if (number.compareTo(minimum) <= (exclusive ? 0 : -1)) {
        errors.add(SchemaErrors.invalid(path, value,
            (exclusive ? "should be greater than " : "should be greater than or equal to ") + text(minimum)));
      }
    }
    var step = exact(schema, JSONSchemaProps.MULTIPLE_OF_FIELD);
    if (step.signum() > 0 && number.remainder(step).signum() != 0) {
      errors.add(SchemaErrors.invalid(path, value, "should be a multiple of " + text(step)));
    }
    var format = schema.format();
    boolean fits = switch (schema.type() + " " + format) {
      case "integer int32" -> value.canConvertToInt();
      case "number float" -> Float.isFinite(value.floatValue());
      default -> true;
    };
    if (!fits && release.atLeast(Release.V1_36)) {
      errors.add(SchemaErrors.invalid(path, value, "must be of type " + format));
    }
  }

  /** Reads a bound from the JSON, because the view's double would round a large integer. */
  private static BigDecimal exact(JSONSchemaProps schema, String bound) {
    return schema.json().path(bound).decimalValue();
  }

  private static String text(BigDecimal number) {
    return number.signum() == 0 ? "0" : number.stripTrailingZeros().toPlainString();
  }
}
