package dev.keelson.raft.ratis.rpc;

import dev.keelson.base.time.Time;
import dev.keelson.store.loop.Loop;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a follower gets a commit notice: a heartbeat with the commit index that needs no response. If one is
 * lost, the next regular heartbeat repeats it. Loop-owned, except for {@link #carried}.
 *
 * <p>While entries follow each other closely, and neither a request nor a watcher waits at the follower, the next entry
 * carries the index instead. If none comes, the notice is sent after {@link #DELAY}.
 */
final class CommitNotices {
  static final Duration DELAY = Duration.ofMillis(4);
  /** So many entries in a row must follow a commit within the delay. A single write is never delayed. */
  static final int STREAK = 8;

  private final Loop loop;
  private final Time time;
  private final Runnable send;
  private final AtomicLong known = new AtomicLong(-1);
  private long committed = -1;
  private long committedNanos;
  private long due = -1;
  private int streak;
  private Loop.@Nullable Timer timer;

  CommitNotices(Loop loop, Time time, Runnable send) {
    this.loop = loop;
    this.time = time;
    this.send = send;
  }

  /** A request has been sent by which the follower can commit up to {@code index}. Any thread. */
  void carried(long index) {
    known.accumulateAndGet(index, Math::max);
  }

  /**
   * The commit index, or what the follower has on disk, may have advanced. For a follower that lacks the entries, this
   * is called again when it confirms them.
   */
  void review(long commitIndex, long matchIndex) {
    if (commitIndex > committed) {
      committed = commitIndex;
      committedNanos = time.monotonicNanos();
    }
    if (matchIndex < commitIndex || known.get() >= commitIndex) {
      return;
    }
    due = commitIndex;
    if (streak < STREAK) {
      sendDue();
    } else if (timer == null) {
      timer = loop.after(DELAY, () -> {
        timer = null;
        expedite();
      });
    }
  }

  /** A new entry has been sent. */
  void appended() {
    streak = time.monotonicNanos() - committedNanos < DELAY.toNanos() ? Math.min(streak + 1, STREAK) : 0;
    if (timer != null && known.get() >= due) {
      timer.cancel();
      timer = null;
    }
  }

  /** Something at the follower waits for a commit: this notice and the next ones are not delayed. */
  void expedite() {
    streak = 0;
    sendDue();
  }

  private void sendDue() {
    if (known.getAndAccumulate(due, Math::max) < due) {
      send.run();
    }
  }
}
