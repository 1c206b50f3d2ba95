package dev.keelson.orchestrator.cel.cost;

import com.google.common.math.LongMath;

/** The minimum and maximum of a size or a cost. Values that are too large to count are MAX_VALUE. */
record Range(long least, long most) {
  static final Range UNKNOWN = new Range(0, Long.MAX_VALUE);
  static final Range ONE = exactly(1);
  static final Range ZERO = exactly(0);

  static Range exactly(long value) {
    return new Range(value, value);
  }

  Range plus(Range other) {
    return new Range(LongMath.saturatedAdd(least, other.least), LongMath.saturatedAdd(most, other.most));
  }

  Range times(Range other) {
    return new Range(
        LongMath.saturatedMultiply(least, other.least), LongMath.saturatedMultiply(most, other.most));
  }

  /** Multiplies and rounds up. */
  Range times(double factor) {
    return new Range((long) Math.ceil(least * factor), (long) Math.ceil(most * factor));
  }

  Range union(Range other) {
    return new Range(Math.min(least, other.least), Math.max(most, other.most));
  }
}
