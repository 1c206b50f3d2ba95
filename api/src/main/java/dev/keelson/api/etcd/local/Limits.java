package dev.keelson.api.etcd.local;

import java.time.Duration;

/** The limits of in-process access, each with its reason. */
final class Limits {
  /** The size at which a range is cut off, so that ten concurrent readers of a large key space fit in memory. */
  static final long RANGE_BYTES_MAX = 8 << 20;

  /**
   * The number of event batches queued for a reader. The hub limits a batch to 256 KiB and resumes a slow watch where
   * it stopped, so more would only cost memory.
   */
  static final int WATCH_BATCHES_MAX = 8;

  /** The size of a small request in the log, excluding key and value. */
  static final int REQUEST_OVERHEAD_BYTES = 64;

  /**
   * How much longer than etcd's clients a caller waits for a member that has a leader. A busy disk can stall for ten or
   * twenty seconds, and kubectl does not retry. Together with the timeout, it stays below the 34 s that Kubernetes
   * allows a write.
   */
  static final Duration GRACE = Duration.ofSeconds(25);

  private Limits() {}
}
