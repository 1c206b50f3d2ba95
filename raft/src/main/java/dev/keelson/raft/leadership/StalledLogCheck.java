package dev.keelson.raft.leadership;

import dev.keelson.base.time.Time;
import java.time.Duration;
import java.util.stream.LongStream;

/**
 * Detects that the leader's disk has stalled, so that another member should lead. A leader commits only entries on its
 * own disk, but its heartbeats need no disk and prevent an election. Only the replica's loop calls it.
 *
 * <p>The others must form a majority without this member. Otherwise a new leader would need the stalled disk to be
 * elected and to commit, and reads would fail too.
 */
public final class StalledLogCheck {
  private static final long UNSET = Long.MIN_VALUE;

  private final Time time;
  private final Duration timeout;
  private long flushed = UNSET;
  private long sinceNanos;

  /** {@code timeout} is how long the disk may make no progress while others are ahead. */
  public StalledLogCheck(Time time, Duration timeout) {
    this.time = time;
    this.timeout = timeout;
  }

  /**
   * Returns true once per timeout without progress. The leader calls it periodically.
   *
   * @param localIndex the last entry that is on this member's disk
   * @param majorityIndex the last one that a majority has on disk without this member; -1 if there is none
   */
  public boolean isStalled(long localIndex, long majorityIndex) {
    long nowNanos = time.monotonicNanos();
    if (majorityIndex <= localIndex) {
      reset();
      return false;
    }
    if (localIndex != flushed) {
      flushed = localIndex;
      sinceNanos = nowNanos;
      return false;
    }
    if (nowNanos - sinceNanos < timeout.toNanos()) {
      return false;
    }
    sinceNanos = nowNanos;
    return true;
  }

  /**
   * Returns the last entry that a majority has on disk without this member; -1 if the others are no majority.
   *
   * @param voters the number of voters, including this member
   * @param others the last entry of each other voter that answers
   */
  public static long ofMajority(int voters, LongStream others) {
    long[] sorted = others.sorted().toArray();
    int last = sorted.length - 1 - voters / 2;
    return last < 0 ? -1 : sorted[last];
  }

  /** Resets the check, because no member is ahead or this member does not lead. */
  public void reset() {
    flushed = UNSET;
  }
}
