package dev.keelson.orchestrator.scheduler;

import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.scheduler.plugin.Change;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * Changes that the scheduling thread has not processed yet. Any thread may add; only the worker "scheduler" takes.
 *
 * <p>Its size is limited: each object is in it once, however often it changes, and each request returns once.
 */
final class Inbox {
  sealed interface Item {
    record Pod(ObjectKey key) implements Item {}

    record Node(ObjectKey key) implements Item {}

    record Volumes() implements Item {}

    record Slices() implements Item {}

    record Devices(Change.DevicesChanged change) implements Item {}

    /** The continuation of a finished API request. */
    record RequestDone(Runnable then) implements Item {}
  }

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition notEmpty = lock.newCondition();
  private Set<Item> items = new LinkedHashSet<>();

  void put(Item item) {
    lock.lock();
    try {
      items.add(item);
      notEmpty.signal();
    } finally {
      lock.unlock();
    }
  }

  /** Takes all items, oldest first. Waits up to the timeout if there are none. */
  List<Item> take(Duration timeout) throws InterruptedException {
    lock.lockInterruptibly();
    try {
      var left = timeout.toNanos();
      while (items.isEmpty() && left > 0) {
        left = notEmpty.awaitNanos(left);
      }
      var taken = new ArrayList<>(items);
      items = new LinkedHashSet<>();
      return taken;
    } finally {
      lock.unlock();
    }
  }
}
