package dev.keelson.raft.ratis.rpc;

import dev.keelson.base.time.Time;
import dev.keelson.store.loop.Loop;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Decides when a follower gets a commit notice: a heartbeat with the commit index that needs no response. If one is
 * lost, the next regular heartbeat repeats it. Only the replica's loop calls it, except for {@link #markDelivered}.
 *
 * <p>While entries follow each other closely, and neither a request nor a watcher waits at the follower, the next entry
 * carries the index instead. If none comes, the notice is sent after {@link #DELAY}.
 */
final class CommitNotices {
  static final Duration DELAY = Duration.ofMillis(4);
  /** The number of consecutive entries, each within {@link #DELAY} of a commit, before notices are delayed. */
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

  /** Records that a request has already given the follower this commit index. */
  void markDelivered(long index) {
    known.accumulateAndGet(index, Math::max);
  }

  /** Sends or schedules a notice if the follower has all committed entries. Called when either index may advance. */
  void update(long commitIndex, long matchIndex) {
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

  /** Records that an entry was sent, and cancels a delayed notice that it has made unnecessary. */
  void appended() {
    streak = time.monotonicNanos() - committedNanos < DELAY.toNanos() ? Math.min(streak + 1, STREAK) : 0;
    if (timer != null && known.get() >= due) {
      timer.cancel();
      timer = null;
    }
  }

  /** Sends this notice and the next ones without delay, because a request at the follower waits for a commit. */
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
