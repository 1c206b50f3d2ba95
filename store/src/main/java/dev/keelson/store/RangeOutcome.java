package dev.keelson.store;

import dev.keelson.store.command.RangeResult;
import dev.keelson.store.command.Refusal;

/** The result of {@link View#range}. */
public sealed interface RangeOutcome {
  /** A result that is completely in memory. */
  record Held(RangeResult result) implements RangeOutcome {}

  /** A result too large for memory. The caller must close the cursor. */
  record Streamed(RangeCursor cursor) implements RangeOutcome {}

  record Refused(Refusal refusal) implements RangeOutcome {}
}
