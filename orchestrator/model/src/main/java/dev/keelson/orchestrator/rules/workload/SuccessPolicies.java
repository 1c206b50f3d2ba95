package dev.keelson.orchestrator.rules.workload;

import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.value.InvalidValue;
import java.util.List;

/** Validates the success policy of an indexed job. */
final class SuccessPolicies {
  private static final int RULES_MAX = 20;
  private static final int INDEXES_CHARACTERS_MAX = 64 << 10;

  private SuccessPolicies() {}

  /** @param job the spec of one; a policy of a job without indexes is refused elsewhere */
  static void check(FieldValue job) {
    if (!job.at("successPolicy").present() || !job.at("completionMode").is("Indexed")) {
      return;
    }
    var rules = job.at("successPolicy", "rules");
    long completions = job.at("completions").number();
    if (rules.blank()) {
      rules.required("at least one rules must be specified when the successPolicy is specified");
    } else if (rules.size() > RULES_MAX) {
      rules.tooMany(RULES_MAX);
    }
    rules.items().forEach(rule -> rule(rule, completions));
  }

  private static void rule(FieldValue rule, long completions) {
    var indexes = rule.at("succeededIndexes");
    var count = rule.at("succeededCount");
    if (!indexes.present() && !count.present()) {
      rule.required("at least one of succeededCount or succeededIndexes must be specified");
    }
    long named = indexes.present() ? named(indexes, completions) : completions;
    if (!count.present()) {
      return;
    }
    Values.notNegative(count);
    if (count.number() > completions) {
      count.invalid("must be less than or equal to " + completions + " (the number of specified completions)");
    }
    if (indexes.present() && count.number() > named) {
      count.invalid("must be less than or equal to " + named
          + " (the number of indexes in the specified succeededIndexes field)");
    }
  }

  /** How many they are; none when they cannot be read. */
  private static long named(FieldValue indexes, long completions) {
    if (indexes.text().length() > INDEXES_CHARACTERS_MAX) {
      indexes.tooLong(INDEXES_CHARACTERS_MAX);
      return 0;
    }
    try {
      return named(indexes.text(), completions);
    } catch (InvalidValue wrong) {
      indexes.invalid("error parsing succeededIndexes: " + wrong.text());
      return 0;
    }
  }

  /** Of a text such as {@code 0,2-4}. */
  static long named(String text, long completions) {
    long all = 0;
    long before = -1;
    for (var interval : text.isEmpty() ? List.<String>of() : List.of(text.split(",", -1))) {
      var ends = interval.split("-", -1);
      if (ends.length > 2) {
        throw new InvalidValue("the fragment \"" + interval + "\" violates the requirement that an index interval can"
            + " have at most two parts separated by '-'");
      }
      long first = index(ends[0], completions);
      requireMore(before, first);
      long last = first;
      if (ends.length == 2) {
        last = index(ends[1], completions);
        requireMore(first, last);
      }
      all += last - first + 1;
      before = last;
    }
    return all;
  }

  private static long index(String text, long completions) {
    if (!text.matches("\\d{1,9}")) {
      throw new InvalidValue("cannot convert string to integer for index: \"" + text + "\"");
    }
    long index = Long.parseLong(text);
    if (index >= completions) {
      throw new InvalidValue("too large index: \"" + text + "\"");
    }
    return index;
  }

  private static void requireMore(long before, long now) {
    if (now <= before) {
      throw new InvalidValue("non-increasing order, previous: " + before + ", current: " + now);
    }
  }
}
