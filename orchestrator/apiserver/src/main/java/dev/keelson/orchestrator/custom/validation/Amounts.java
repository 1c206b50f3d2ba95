package dev.keelson.orchestrator.custom.validation;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.release.Release;
import dev.keelson.orchestrator.status.FieldError;
import java.math.BigDecimal;
import java.util.List;

/** Checks the limits of numbers. */
final class Amounts {
  private Amounts() {}

  static void check(String path, JsonNode value, JsonNode schema, List<FieldError> errors, Release release) {
    var number = value.decimalValue();
    if (schema.has("maximum")) {
      boolean exclusive = schema.path("exclusiveMaximum").asBoolean();
      if (number.compareTo(schema.path("maximum").decimalValue()) >= (exclusive ? 0 : 1)) {
        errors.add(Wording.invalid(path, value,
            (exclusive ? "should be less than " : "should be less than or equal to ") + text(schema, "maximum")));
      }
    }
    if (schema.has("minimum")) {
      boolean exclusive = schema.path("exclusiveMinimum").asBoolean();
      if (number.compareTo(schema.path("minimum").decimalValue()) <= (exclusive ? 0 : -1)) {
        errors.add(Wording.invalid(path, value,
            (exclusive ? "should be greater than " : "should be greater than or equal to ")
                + text(schema, "minimum")));
      }
    }
    var step = schema.path("multipleOf").decimalValue();
    if (step.signum() > 0 && number.remainder(step).signum() != 0) {
      errors.add(Wording.invalid(path, value, "should be a multiple of " + text(schema, "multipleOf")));
    }
    var format = schema.path("format").asText();
    boolean fits = switch (schema.path("type").asText() + " " + format) {
      case "integer int32" -> value.canConvertToInt();
      case "number float" -> Float.isFinite(value.floatValue());
      default -> true;
    };
    if (!fits && release.atLeast(Release.V1_36)) {
      errors.add(Wording.invalid(path, value, "must be of type " + format));
    }
  }

  private static String text(JsonNode schema, String bound) {
    var number = schema.path(bound).decimalValue();
    return number.signum() == 0 ? "0" : plain(number.stripTrailingZeros());
  }

  private static String plain(BigDecimal number) {
    return number.toPlainString();
  }
}
