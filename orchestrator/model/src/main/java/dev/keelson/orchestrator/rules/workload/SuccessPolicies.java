package dev.keelson.orchestrator.rules.workload;

import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.batch.v1.JobSpecField;
import dev.keelson.orchestrator.rules.fields.batch.v1.SuccessPolicyRuleField;
import dev.keelson.orchestrator.value.InvalidValue;

/** Validates the success policy of an indexed job. */
final class SuccessPolicies {
  private static final int RULES_MAX = 20;
  private static final int INDEXES_CHARACTERS_MAX = 64 << 10;

  private SuccessPolicies() {}

  /** Ignores a non-indexed Job, whose policy {@link Jobs} rejects. */
  static void check(JobSpecField job) {
    if (!job.successPolicy().present() || !job.completionMode().is("Indexed")) {
      return;
    }
    var rules = job.successPolicy().rules();
    long completions = job.completions().number();
    if (rules.blank()) {
      rules.required("at least one rules must be specified when the successPolicy is specified");
    } else if (rules.size() > RULES_MAX) {
      rules.tooMany(RULES_MAX);
    }
    rules.forEach(rule -> rule(rule, completions));
  }

  private static void rule(SuccessPolicyRuleField rule, long completions) {
    var indexes = rule.succeededIndexes();
    var count = rule.succeededCount();
    if (!indexes.present() && !count.present()) {
      rule.required("at least one of succeededCount or succeededIndexes must be specified");
    }
    long indexCount = indexes.present() ? countIndexes(indexes, completions) : completions;
    if (!count.present()) {
      return;
    }
    Values.notNegative(count);
    if (count.number() > completions) {
      count.invalid("must be less than or equal to " + completions + " (the number of specified completions)");
    }
    if (indexes.present() && count.number() > indexCount) {
      count.invalid("must be less than or equal to " + indexCount
          + " (the number of indexes in the specified succeededIndexes field)");
    }
  }

  /** Returns the number of indexes, or 0 if they are malformed. */
  private static long countIndexes(FieldValue indexes, long completions) {
    if (indexes.text().length() > INDEXES_CHARACTERS_MAX) {
      indexes.tooLong(INDEXES_CHARACTERS_MAX);
      return 0;
    }
    try {
      return Indexes.count(indexes.text(), completions);
    } catch (InvalidValue e) {
      indexes.invalid("error parsing succeededIndexes: " + e.text());
      return 0;
    }
  }
}
