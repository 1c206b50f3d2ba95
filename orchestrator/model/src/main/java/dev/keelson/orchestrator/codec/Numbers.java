package dev.keelson.orchestrator.codec;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.DoubleNode;
import com.fasterxml.jackson.databind.node.IntNode;
import com.fasterxml.jackson.databind.node.LongNode;
import dev.keelson.orchestrator.codec.error.Unreadable;
import java.math.BigDecimal;

/** Decodes untyped numbers: integers that fit a long stay integers, others become doubles (Go's PreserveInts). */
public final class Numbers {
  /** Any number with this many digits fits a long. */
  private static final int SAFE_DIGITS_MAX = 18;
  /** Go's encoder uses an exponent from this value up, and below {@link #PLAIN_MIN}. */
  private static final double PLAIN_MAX = 1e21;
  private static final double PLAIN_MIN = 1e-6;

  private Numbers() {}

  static JsonNode of(String text) {
    if (isInteger(text)) {
      try {
        return integer(Long.parseLong(text));
      } catch (NumberFormatException overflow) {
        // Falls through to floating, as in Go.
      }
    }
    var value = Double.parseDouble(text);
    if (Double.isInfinite(value)) {
      throw new Unreadable("json: cannot unmarshal number " + text + " into Go value of type float64");
    }
    return DoubleNode.valueOf(value);
  }

  static JsonNode integer(long value) {
    return value == (int) value ? IntNode.valueOf((int) value) : LongNode.valueOf(value);
  }

  private static boolean isInteger(String text) {
    return text.length() <= SAFE_DIGITS_MAX + 2
        && text.chars().noneMatch(c -> c == '.' || c == 'e' || c == 'E');
  }

  /** Formats a number as Go's encoder does: {@code 1}, {@code 0.5}, {@code 1e+21}. */
  public static String text(double value) {
    if (value == 0) {
      return 1 / value < 0 ? "-0" : "0";
    }
    var magnitude = Math.abs(value);
    var shortest = new BigDecimal(Double.toString(value)).stripTrailingZeros();
    return magnitude < PLAIN_MIN || magnitude >= PLAIN_MAX ? scientific(shortest) : shortest.toPlainString();
  }

  /** Formats like Go, with a signed and unpadded exponent: {@code 1e-7}, {@code 1.5e+21}. */
  private static String scientific(BigDecimal number) {
    var digits = number.unscaledValue().abs().toString();
    var exponent = digits.length() - 1 - number.scale();
    var fraction = digits.length() > 1 ? "." + digits.substring(1) : "";
    return (number.signum() < 0 ? "-" : "") + digits.charAt(0) + fraction + "e" + (exponent < 0 ? "-" : "+")
        + Math.abs(exponent);
  }
}
