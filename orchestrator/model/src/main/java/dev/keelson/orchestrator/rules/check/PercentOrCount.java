package dev.keelson.orchestrator.rules.check;

import dev.keelson.orchestrator.value.Identifiers;

/** Checks numbers of pods that may be a percentage ({@code 25%}). */
public final class PercentOrCount {
  private PercentOrCount() {}

  public static void check(FieldValue value) {
    if (value.node().isTextual()) {
      value.invalid(Identifiers.percentageErrors(value.text()));
    } else {
      Values.notNegative(value);
    }
  }

  public static boolean isZero(FieldValue value) {
    if (value.node().isTextual() && percent(value) >= 0) {
      return percent(value) == 0;
    }
    return value.number() == 0;
  }

  public static void atMost100Percent(FieldValue value) {
    if (value.node().isTextual() && percent(value) > 100) {
      value.invalid("must not be greater than 100%");
    }
  }

  /** Returns -1 if it is not a percentage. */
  private static long percent(FieldValue value) {
    if (!Identifiers.percentageErrors(value.text()).isEmpty()) {
      return -1;
    }
    var digits = value.text().substring(0, value.text().length() - 1);
    return digits.length() > 9 ? Long.MAX_VALUE : Long.parseLong(digits);
  }
}
