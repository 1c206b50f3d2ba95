package dev.keelson.orchestrator.value;

import com.fasterxml.jackson.databind.node.TextNode;
import java.math.BigDecimal;
import java.math.RoundingMode;

/** A number, or a text such as a percentage or the name of a port. */
public sealed interface IntOrString {
  record Int(int value) implements IntOrString {
    @Override
    public String toString() {
      return Integer.toString(value);
    }
  }

  record Text(String value) implements IntOrString {
    @Override
    public String toString() {
      return value;
    }
  }

  static IntOrString of(int value) {
    return new Int(value);
  }

  static IntOrString of(String value) {
    return new Text(value);
  }

  default boolean isText() {
    return this instanceof Text;
  }

  default boolean isPercent() {
    return this instanceof Text(var text) && text.endsWith("%");
  }

  /** Returns 0 for a string that is not a number. */
  default int intValue() {
    return this instanceof Int(var number) ? number : TextNode.valueOf(toString()).asInt();
  }

  /** The number, or this percentage of {@code whole}. */
  default int scaled(int whole, RoundingMode rounding) {
    if (!isPercent()) {
      return intValue();
    }
    var percent = toString();
    return new BigDecimal(percent.substring(0, percent.length() - 1))
        .multiply(BigDecimal.valueOf(whole)).movePointLeft(2).setScale(0, rounding).intValue();
  }
}
