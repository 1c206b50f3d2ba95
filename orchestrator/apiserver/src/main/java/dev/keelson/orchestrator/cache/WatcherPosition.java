package dev.keelson.orchestrator.cache;

import dev.keelson.orchestrator.cache.query.Selection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongSupplier;

/**
 * The position of a watcher in the ring, and where it waits for new events.
 *
 * <p>While the watcher reads, its own thread moves the position. While it waits, {@link Feed} offers it the events that
 * may concern it. It wakes at the first that it selects, and skips all before that. The lock hands the position over
 * between the two threads.
 */
final class WatcherPosition {
  private final EventRing ring;
  private final LongSupplier offered;
  private final Selection selection;
  private final long after;
  private final int restores;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition woken = lock.newCondition();
  private long next;
  private boolean asleep;
  private boolean closed;

  /**
   * Starts at the first event after the revision {@code after}.
   *
   * @param offered see {@link Watchers#offered}
   * @param restores {@link Feed#restores} before anything was read for this watcher
   */
  WatcherPosition(EventRing ring, LongSupplier offered, Selection selection, long after, int restores) {
    this.restores = restores;
    this.ring = ring;
    this.offered = offered;
    this.selection = selection;
    this.after = after;
    this.next = ring.numberAfter(after);
  }

  /** Whether the store was restored since this watcher began. */
  boolean isOutdated(int restoresNow) {
    return restores != restoresNow;
  }

  Selection selection() {
    return selection;
  }

  long after() {
    return after;
  }

  /** Returns the number of the next event to read. Only the watcher's thread calls this and {@link #advance}. */
  long next() {
    return next;
  }

  void advance() {
    next++;
  }

  /** Returns the event as this watcher sees it; empty if it is not selected or too old. */
  Optional<Change> changeFor(CacheEvent event) {
    if (event.revision() <= after) {
      return Optional.empty();
    }
    Optional<Change> change = event.seenBy(selection);
    return event.isDeliveredBefore(after) ? change.map(shown -> shown.notBefore(after)) : change;
  }

  /** Waits for a selected event, for {@link #close}, or for the timeout. */
  void sleep(Duration timeout) throws InterruptedException {
    lock.lockInterruptibly();
    try {
      if (closed || ring.end() > next) {
        return;
      }
      asleep = true;
      long nanosLeft = timeout.toNanos();
      while (asleep && nanosLeft > 0) {
        nanosLeft = woken.awaitNanos(nanosLeft);
      }
    } finally {
      if (asleep) {
        next = Math.max(next, offered.getAsLong());
      }
      asleep = false;
      lock.unlock();
    }
  }

  /**
   * Wakes the watcher if it selects one of the new events, which start at {@code number}. Only the feed calls it.
   *
   * @return whether the watcher is awake
   */
  boolean offer(List<CacheEvent> events, long number) {
    lock.lock();
    try {
      for (long at = Math.max(next, number); asleep && at < number + events.size(); at++) {
        if (changeFor(events.get((int) (at - number))).isPresent()) {
          next = at;
          wake();
        }
      }
      return !asleep;
    } finally {
      lock.unlock();
    }
  }

  void close() {
    lock.lock();
    try {
      closed = true;
      wake();
    } finally {
      lock.unlock();
    }
  }

  /** Whether the watcher waits at the end of the ring. */
  boolean isIdle() {
    lock.lock();
    try {
      return asleep && Math.max(next, offered.getAsLong()) >= ring.end();
    } finally {
      lock.unlock();
    }
  }

  boolean isClosed() {
    lock.lock();
    try {
      return closed;
    } finally {
      lock.unlock();
    }
  }

  private void wake() {
    asleep = false;
    woken.signal();
  }
}
