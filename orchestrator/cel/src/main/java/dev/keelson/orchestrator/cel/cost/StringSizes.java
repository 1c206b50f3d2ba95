package dev.keelson.orchestrator.cel.cost;

import com.google.common.math.LongMath;

/** Computes the length of strings that are built from others. */
final class StringSizes {
  private StringSizes() {}

  /** Returns the total length of the items and separators. */
  static Range joined(Call call) {
    var list = call.first();
    var size = list.hasItems() ? list.size().times(list.items()) : Range.ZERO;
    return call.arguments().isEmpty() ? size : size.plus(call.size(0).times(
        new Range(Math.max(0, list.size().least() - 1), Math.max(0, list.size().most() - 1))));
  }

  static Range replaced(Call call) {
    var text = call.first().size();
    var old = call.size(0);
    var replacement = call.size(1);
    return new Range(
        replaced(text.least(), old.most(), replacement.least(), old.most() <= replacement.least()),
        replaced(text.most(), old.least(), replacement.most(), replacement.most() <= old.least()));
  }

  /** Returns the length after replacing. An empty {@code old} matches between all characters. */
  private static long replaced(long text, long old, long replacement, boolean same) {
    if (old == 0) {
      return LongMath.saturatedAdd(
          text, LongMath.saturatedMultiply(LongMath.saturatedAdd(text, 1), replacement));
    }
    return same ? text : LongMath.saturatedMultiply((long) Math.ceil((double) text / old), replacement);
  }
}
