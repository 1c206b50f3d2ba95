package dev.keelson.store.mvcc;

import dev.keelson.store.model.KeyValue;
import dev.keelson.store.model.Limits;

/** Counts the memory of a result that is built in memory, against its limit. Used by one thread. */
public final class ResultBudget {
  /** The heap overhead of one row. */
  private static final int ROW_OVERHEAD_BYTES = 100;

  private long leftBytes = Limits.RESPONSE_BYTES_HELD_MAX;
  private boolean exceeded;

  /** Adds a row. Returns false from the first time that the limit is exceeded. */
  public boolean take(KeyValue row) {
    return take((long) ROW_OVERHEAD_BYTES + row.wireSize());
  }

  /** A negative size returns memory to the budget. */
  boolean take(long bytes) {
    leftBytes -= bytes;
    exceeded |= leftBytes < 0;
    return !exceeded;
  }

  public boolean exceeded() {
    return exceeded;
  }
}
