package dev.keelson.raft.leadership;

import java.time.Duration;

/**
 * When a request gives up. Times are monotonic nanoseconds.
 *
 * @param graceNanos how much longer than {@code dueNanos} it may wait while this member knows a leader
 */
public record Deadline(long startedNanos, long dueNanos, long graceNanos) {
  public static Deadline after(long nowNanos, Duration timeout, Duration grace) {
    return new Deadline(nowNanos, nowNanos + timeout.toNanos(), grace.toNanos());
  }

  public boolean hasPassed(long nowNanos, MemberRole role) {
    return nowNanos - dueNanos >= (role instanceof MemberRole.Leaderless ? 0 : graceNanos);
  }
}
