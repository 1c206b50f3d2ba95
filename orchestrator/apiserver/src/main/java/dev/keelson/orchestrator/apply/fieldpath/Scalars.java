package dev.keelson.orchestrator.apply.fieldpath;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.LongNode;
import dev.keelson.base.JsonEscapes;
import dev.keelson.orchestrator.codec.Numbers;
import java.util.List;

/** Normalizes, formats and orders the scalar values in path elements. */
public final class Scalars {
  private Scalars() {}

  /** Normalizes a number, because parsers may return the same number as an int, a long or a double. */
  public static JsonNode canonical(JsonNode value) {
    if (!value.isNumber() || value.isLong()) {
      return value;
    }
    var whole = value.isIntegralNumber() ? value.canConvertToLong() : value.canConvertToExactIntegral()
        && Math.abs(value.doubleValue()) < 0x1p63;
    return whole ? LongNode.valueOf(value.longValue()) : DoubleNode.valueOf(value.doubleValue());
  }

  static String text(JsonNode value) {
    if (value.isDouble() && Double.isFinite(value.doubleValue())) {
      return Numbers.text(value.doubleValue()).replaceFirst("e-(\\d)$", "e-0$1");
    }
    return value.isTextual() ? quoted(value.textValue()) : value.isLong() ? value.asText() : value.toString();
  }

  public static String quoted(String text) {
    var quoted = new StringBuilder(text.length() + 2);
    JsonEscapes.KUBERNETES.quote(text, quoted);
    return quoted.toString();
  }

  static int compareFields(List<KeyField> left, List<KeyField> right) {
    var common = Math.min(left.size(), right.size());
    for (var i = 0; i < common; i++) {
      var names = left.get(i).name().compareTo(right.get(i).name());
      var order = names != 0 ? names : compare(left.get(i).value(), right.get(i).value());
      if (order != 0) {
        return order;
      }
    }
    return Integer.compare(left.size(), right.size());
  }

  static int compare(JsonNode left, JsonNode right) {
    var order = Integer.compare(rank(left), rank(right));
    if (order != 0) {
      return order;
    }
    if (left.isTextual()) {
      return left.textValue().compareTo(right.textValue());
    }
    if (left.isLong() && right.isLong()) {
      return Long.compare(left.longValue(), right.longValue());
    }
    if (left.isNumber()) {
      return Double.compare(left.doubleValue(), right.doubleValue());
    }
    return left.toString().compareTo(right.toString());
  }

  private static int rank(JsonNode value) {
    return switch (value.getNodeType()) {
      case NUMBER -> 0;
      case STRING, BINARY -> 1;
      case BOOLEAN -> 2;
      case ARRAY -> 3;
      case OBJECT, POJO -> 4;
      case NULL, MISSING -> 5;
    };
  }
}
