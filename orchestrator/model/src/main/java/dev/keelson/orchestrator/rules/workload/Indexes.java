package dev.keelson.orchestrator.rules.workload;

import dev.keelson.orchestrator.value.InvalidValue;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.OptionalLong;

/** Reads lists of a Job's indexes, such as {@code 0,2-4}. */
final class Indexes {
  private record Interval(long first, long last) {}

  private Indexes() {}

  /** Throws {@link InvalidValue} unless the indexes increase and are below {@code completions}. */
  static long count(String text, long completions) {
    long all = 0;
    long before = -1;
    for (var part : parts(text)) {
      var interval = interval(part, completions);
      requireIncreasing(before, interval.first());
      all += interval.last() - interval.first() + 1;
      before = interval.last();
    }
    return all;
  }

  static OptionalLong firstInBoth(String one, String other, long completions) {
    var left = validIntervals(one, completions);
    var right = validIntervals(other, completions);
    while (!left.isEmpty() && !right.isEmpty()) {
      long start = Math.max(left.getFirst().first(), right.getFirst().first());
      if (left.getFirst().last() < start) {
        left.removeFirst();
      } else if (right.getFirst().last() < start) {
        right.removeFirst();
      } else {
        return OptionalLong.of(start);
      }
    }
    return OptionalLong.empty();
  }

  /** Returns the intervals before the first malformed one. */
  private static Deque<Interval> validIntervals(String text, long completions) {
    var intervals = new ArrayDeque<Interval>();
    for (var part : parts(text)) {
      try {
        intervals.add(interval(part, completions));
      } catch (InvalidValue _) {
        break;
      }
    }
    return intervals;
  }

  private static List<String> parts(String text) {
    return text.isEmpty() ? List.of() : List.of(text.split(",", -1));
  }

  private static Interval interval(String text, long completions) {
    var ends = text.split("-", -1);
    if (ends.length > 2) {
      throw new InvalidValue("the fragment \"" + text + "\" violates the requirement that an index interval can"
          + " have at most two parts separated by '-'");
    }
    long first = index(ends[0], completions);
    long last = first;
    if (ends.length == 2) {
      last = index(ends[1], completions);
      requireIncreasing(first, last);
    }
    return new Interval(first, last);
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

  private static void requireIncreasing(long before, long current) {
    if (current <= before) {
      throw new InvalidValue("non-increasing order, previous: " + before + ", current: " + current);
    }
  }
}
