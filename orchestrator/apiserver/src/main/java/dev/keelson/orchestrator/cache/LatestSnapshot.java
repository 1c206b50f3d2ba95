package dev.keelson.orchestrator.cache;

import dev.keelson.orchestrator.status.Refusal;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/** The newest {@link CacheSnapshot}: set by {@link Feed}; any thread may read it or wait for it. */
final class LatestSnapshot {
  private final AtomicReference<Optional<CacheSnapshot>> snapshot = new AtomicReference<>(Optional.empty());
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition advanced = lock.newCondition();
  private volatile Optional<Refusal> unreadable = Optional.empty();

  /** Returns the newest snapshot; empty before the first list. */
  Optional<CacheSnapshot> now() {
    return snapshot.get();
  }

  void set(CacheSnapshot next) {
    snapshot.set(Optional.of(next));
    wake();
  }

  /** Reports that the objects cannot be read. Until the first snapshot, readers get this error instead of waiting. */
  void fail(Refusal refusal) {
    unreadable = Optional.of(refusal);
    wake();
  }

  private void wake() {
    lock.lock();
    try {
      advanced.signalAll();
    } finally {
      lock.unlock();
    }
  }

  /** Waits for a snapshot at {@code revision} or later; empty after the timeout. */
  Optional<CacheSnapshot> await(long revision, Duration timeout) throws InterruptedException {
    Optional<CacheSnapshot> seen = atLeast(revision);
    if (seen.isPresent()) {
      return seen;
    }
    long nanosLeft = timeout.toNanos();
    lock.lockInterruptibly();
    try {
      seen = atLeast(revision);
      while (seen.isEmpty() && nanosLeft > 0) {
        unreadable.filter(_ -> now().isEmpty()).ifPresent(refusal -> {
          throw refusal;
        });
        nanosLeft = advanced.awaitNanos(nanosLeft);
        seen = atLeast(revision);
      }
      return seen;
    } finally {
      lock.unlock();
    }
  }

  private Optional<CacheSnapshot> atLeast(long revision) {
    return snapshot.get().filter(now -> now.revision() >= revision);
  }
}
