package dev.keelson.orchestrator.rules.check;

import dev.keelson.orchestrator.value.Identifiers;

/** Checks numbers of pods that may be a percentage ({@code 25%}). */
public final class PercentOrCount {
  private PercentOrCount() {}

  public static void check(FieldValue part) {
    if (part.node().isTextual()) {
      part.invalid(Identifiers.percentage(part.text()));
    } else {
      Values.notNegative(part);
    }
  }

  public static boolean isZero(FieldValue part) {
    if (part.node().isTextual() && percent(part) >= 0) {
      return percent(part) == 0;
    }
    return part.number() == 0;
  }

  public static void notOverAll(FieldValue part) {
    if (part.node().isTextual() && percent(part) > 100) {
      part.invalid("must not be greater than 100%");
    }
  }

  /** Returns -1 if it is not a percentage. */
  private static long percent(FieldValue part) {
    if (!Identifiers.percentage(part.text()).isEmpty()) {
      return -1;
    }
    var digits = part.text().substring(0, part.text().length() - 1);
    return digits.length() > 9 ? Long.MAX_VALUE : Long.parseLong(digits);
  }
}
