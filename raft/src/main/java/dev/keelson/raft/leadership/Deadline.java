package dev.keelson.raft.leadership;

import java.time.Duration;

/**
 * The time at which a request times out, in monotonic nanoseconds.
 *
 * @param graceNanos how much longer it may wait, unless this member has had no leader for a whole timeout
 */
public record Deadline(long startedNanos, long timeoutNanos, long graceNanos) {
  public static Deadline after(long nowNanos, Duration timeout, Duration grace) {
    return new Deadline(nowNanos, timeout.toNanos(), grace.toNanos());
  }

  /**
   * Whether the request has timed out. A short loss of the leader keeps the grace period, because a stalled member
   * often loses its leader just when its requests are overdue.
   *
   * @param leaderlessNanos see {@link Leadership#leaderlessNanos}
   */
  public boolean hasPassed(long nowNanos, long leaderlessNanos) {
    return nowNanos - startedNanos >= timeoutNanos + (leaderlessNanos >= timeoutNanos ? 0 : graceNanos);
  }
}
