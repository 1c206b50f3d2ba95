package dev.keelson.orchestrator.warning;

import dev.keelson.base.GoQuote;
import dev.keelson.orchestrator.rules.check.Amounts;
import dev.keelson.orchestrator.rules.check.FieldValue;
import java.util.function.Consumer;

/** Forwards the warnings about one object, up to a limit. One request's thread uses an instance. */
public final class WarningSink {
  private static final int WARNINGS_MAX = 100;
  /** Ports and paths are compared in pairs, so only this many of them are looked at. */
  static final int COMPARED_MAX = 200;

  private final Consumer<String> warnings;
  private int count;

  public WarningSink(Consumer<String> warnings) {
    this.warnings = warnings;
  }

  public void add(FieldValue field, String text) {
    add(field.path() + ": " + text);
  }

  public void add(String text) {
    if (!isFull()) {
      count++;
      warnings.accept(text);
    }
  }

  boolean isFull() {
    return count == WARNINGS_MAX;
  }

  /** Warns of a fractional amount of memory or storage, where {@code 100m} is a common typo for {@code 100M}. */
  public void checkWholeBytes(FieldValue amount) {
    if (amount.present() && Amounts.of(amount).filter(bytes -> bytes.amount().stripTrailingZeros().scale() > 0)
        .isPresent()) {
      add(amount, "fractional byte value " + GoQuote.quote(amount.text()) + " is invalid, must be an integer");
    }
  }
}
