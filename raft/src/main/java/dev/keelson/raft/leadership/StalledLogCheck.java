package dev.keelson.raft.leadership;

import dev.keelson.base.time.Time;
import java.time.Duration;
import java.util.stream.LongStream;

/**
 * Notices that another member should lead because this one's disk does not answer: a leader commits nothing that it has
 * not on disk itself, and its heartbeats, which need no disk, keep the others from electing. Loop-owned.
 *
 * <p>The others must be a majority without it: a new leader needs this member's disk otherwise, to be elected and to
 * commit, and until then nobody could read either.
 */
public final class StalledLogCheck {
  private static final long NOWHERE = Long.MIN_VALUE;

  private final Time time;
  private final Duration patience;
  private long flushed = NOWHERE;
  private long sinceNanos;

  /** @param patience for a disk, while others are faster */
  public StalledLogCheck(Time time, Duration patience) {
    this.time = time;
    this.patience = patience;
  }

  /**
   * For a leader, now and then. True once in each stretch of patience.
   *
   * @param here the last entry that is on this member's disk
   * @param elsewhere the last one that a majority has on disk without this member; -1 if there is none
   */
  public boolean isStalled(long here, long elsewhere) {
    long nowNanos = time.monotonicNanos();
    if (elsewhere <= here) {
      rest();
      return false;
    }
    if (here != flushed) {
      flushed = here;
      sinceNanos = nowNanos;
      return false;
    }
    if (nowNanos - sinceNanos < patience.toNanos()) {
      return false;
    }
    sinceNanos = nowNanos;
    return true;
  }

  /**
   * The last entry that a majority has on disk without this member; -1 if the others are none.
   *
   * @param voters how many there are, with this member
   * @param others the last entry of each other voter that answers
   */
  public static long ofMajority(int voters, LongStream others) {
    long[] sorted = others.sorted().toArray();
    int last = sorted.length - 1 - voters / 2;
    return last < 0 ? -1 : sorted[last];
  }

  /** Nobody is ahead, or this member does not lead. */
  public void rest() {
    flushed = NOWHERE;
  }
}
