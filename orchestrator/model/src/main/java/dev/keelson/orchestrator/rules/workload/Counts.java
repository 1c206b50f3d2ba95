package dev.keelson.orchestrator.rules.workload;

import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.Values;

/** Validates the counters in a status. */
final class Counts {
  private Counts() {}

  static void notNegative(FieldValue... counts) {
    for (var count : counts) {
      Values.notNegative(count);
    }
  }

  /** @param limitName how the kind's error names the limit */
  static void within(FieldValue limit, String limitName, FieldValue... counts) {
    for (var count : counts) {
      if (count.number() > limit.number()) {
        count.orZero().invalid("cannot be greater than " + limitName);
      }
    }
  }

  static void collisions(FieldValue count, FieldValue before) {
    Values.notNegative(count);
    if (count.legacyRules() ? count.number() < before.number()
        : before.present() && (!count.present() || count.number() < before.number())) {
      count.orZero().invalid("cannot be decremented");
    }
  }
}
