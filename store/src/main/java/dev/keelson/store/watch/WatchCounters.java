package dev.keelson.store.watch;

import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.LongAdder;

/** Counters of the hub for metrics. The loop writes them, any thread reads them. */
public final class WatchCounters {
  private final AtomicLong watchers = new AtomicLong();
  private final AtomicLong streams = new AtomicLong();
  private final AtomicLong slowWatchers = new AtomicLong();
  private final LongAdder historyReads = new LongAdder();
  private final ChangeQueue queue;

  WatchCounters(ChangeQueue queue) {
    this.queue = queue;
  }

  public long watchers() {
    return watchers.get();
  }

  public long streams() {
    return streams.get();
  }

  /** Returns the number of watchers that are catching up. */
  public long slowWatchers() {
    return slowWatchers.get();
  }

  /** Returns the number of committed events that the hub has not processed yet. */
  public long pendingEvents() {
    return queue.waitingEvents();
  }

  /** Returns how often a watcher was so late that history had to be read. */
  public long historyReads() {
    return historyReads.sum();
  }

  public void watchers(int more) {
    watchers.addAndGet(more);
  }

  public void streams(int more) {
    streams.addAndGet(more);
  }

  public void slow(int more) {
    slowWatchers.addAndGet(more);
  }

  void historyRead() {
    historyReads.increment();
  }
}
