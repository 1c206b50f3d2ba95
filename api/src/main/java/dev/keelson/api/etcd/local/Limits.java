package dev.keelson.api.etcd.local;

import java.time.Duration;

/** The limits of in-process access, each with its reason. */
final class Limits {
  /**
   * A range ends early when it holds this much: callers read a large key space in steps, and ten of them must not fill
   * the memory of the process.
   */
  static final long RANGE_BYTES_MAX = 8 << 20;

  /**
   * Batches of events that wait for their reader. The hub cuts them at a quarter of a mebibyte and remembers where a
   * slow watch has to go on, so more would only cost memory.
   */
  static final int WATCH_BATCHES_MAX = 8;

  /** What a small request takes in the log beside key and value. */
  static final int REQUEST_OVERHEAD_BYTES = 64;

  /**
   * How much longer than etcd's clients a caller waits for a member that has a leader. A busy disk can stall for ten or
   * twenty seconds, and kubectl does not retry. Together with the timeout, it stays below the 34 s that Kubernetes
   * allows a write.
   */
  static final Duration GRACE = Duration.ofSeconds(25);

  private Limits() {}
}
