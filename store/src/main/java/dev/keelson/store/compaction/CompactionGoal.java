package dev.keelson.store.compaction;

import dev.keelson.store.model.StoreFailure;
import java.util.OptionalLong;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/** The target revision of physical compaction, and its progress. Thread-safe. */
final class CompactionGoal {
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();
  private long goal;
  private long done;
  private boolean stopped;
  private @Nullable StoreFailure failure;

  CompactionGoal(long goal, long done) {
    this.goal = goal;
    this.done = done;
  }

  void raise(long revision) {
    change(() -> goal = Math.max(goal, revision));
  }

  void markDone(long revision) {
    change(() -> done = revision);
  }

  void stop() {
    change(() -> stopped = true);
  }

  void fail(StoreFailure cause) {
    change(() -> failure = cause);
  }

  /** Returns the goal, unless it has been reached or compaction has failed. */
  OptionalLong pending() {
    lock.lock();
    try {
      return done < goal && failure == null ? OptionalLong.of(goal) : OptionalLong.empty();
    } finally {
      lock.unlock();
    }
  }

  /** Waits until the current goal is reached. */
  void await() throws InterruptedException {
    lock.lock();
    try {
      long wanted = goal;
      while (done < wanted) {
        if (failure != null) {
          throw failure;
        }
        if (stopped) {
          throw new StoreFailure("the store was closed before the compaction to revision " + wanted + " finished");
        }
        changed.await();
      }
    } finally {
      lock.unlock();
    }
  }

  private void change(Runnable change) {
    lock.lock();
    try {
      change.run();
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }
}
