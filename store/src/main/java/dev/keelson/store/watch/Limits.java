package dev.keelson.store.watch;

import java.time.Duration;

/** The limits of the watch hub, and how they depend on each other. */
final class Limits {
  /**
   * The size at which a batch ends after its current revision. A few hundred events amortize its cost. A stalled stream
   * holds one batch beyond its outbox, and a thousand such streams must not hold a gigabyte.
   */
  static final int BATCH_BYTES = 256 << 10;

  /** The most bytes of commits queued for the hub. Beyond it, the hub reads them from history. */
  static final int INBOX_BYTES_MAX = 16 << 20;

  /** The most commits queued for the hub, which matters when values are small. */
  static final int INBOX_COMMITS_MAX = 1 << 16;

  static final int RING_COMMITS_MAX = 1 << 15;

  /** The heap overhead of one commit, and of one event. */
  static final int COMMIT_OVERHEAD_BYTES = 64;

  static final int EVENT_OVERHEAD_BYTES = dev.keelson.store.model.Limits.EVENT_OVERHEAD_BYTES;

  /** The most concurrent history reads. More would only queue at the disk. */
  static final int HISTORY_READS_IN_FLIGHT_MAX = 4;

  static final Duration HISTORY_RETRY = Duration.ofSeconds(1);

  /** The catch-up steps between two checks for new commits, which take a few milliseconds. */
  static final int CATCH_UP_STEPS_PER_TURN_MAX = 256;

  /** The most batches cached for late watchers to share, each of about {@link #BATCH_BYTES}. */
  static final int SHARED_SLICES_MAX = 16;

  static {
    require(BATCH_BYTES <= INBOX_BYTES_MAX);
    require(SHARED_SLICES_MAX * BATCH_BYTES <= INBOX_BYTES_MAX);
  }

  private Limits() {}

  private static void require(boolean holds) {
    if (!holds) {
      throw new AssertionError("the watch limits are inconsistent");
    }
  }
}
