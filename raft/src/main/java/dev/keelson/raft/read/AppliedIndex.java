package dev.keelson.raft.read;

import java.util.concurrent.atomic.AtomicLong;

/** The index up to which this member has applied the log. Thread-safe. */
public final class AppliedIndex {
  static final long NO_WAITER = Long.MAX_VALUE;

  private final AtomicLong index = new AtomicLong(-1);
  private final AtomicLong awaited = new AtomicLong(NO_WAITER);

  public long index() {
    return index.get();
  }

  /** Advances the index. Returns true if a read waits for this index or an earlier one. */
  public boolean advance(long applied) {
    // An old entry after a checkpoint must not lower the index.
    return index.accumulateAndGet(applied, Math::max) >= awaited.get();
  }

  /** Sets the lowest index that a read waits for. The caller must check {@link #index} again, or it may miss one. */
  void setAwaited(long lowest) {
    awaited.set(lowest);
  }
}
