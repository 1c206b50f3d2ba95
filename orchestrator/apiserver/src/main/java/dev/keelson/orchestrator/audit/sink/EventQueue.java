package dev.keelson.orchestrator.audit.sink;

import dev.keelson.orchestrator.audit.sink.SinkSettings.Batching;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

/** A queue of encoded events, bounded by count and bytes. Request threads add; the sink's worker takes batches. */
final class EventQueue {
  static final int BYTES_MAX = 32 << 20;

  /** An event, and whether the backend has stored it. */
  static final class Pending {
    final byte[] bytes;
    final CompletableFuture<Boolean> stored = new CompletableFuture<>();

    Pending(byte[] bytes) {
      this.bytes = bytes;
    }
  }

  private final Batching batching;
  private final int batchBytesMax;
  private final ArrayDeque<Pending> events = new ArrayDeque<>();
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition notFull = lock.newCondition();
  private final Condition batchReady = lock.newCondition();
  private long bytes;
  private boolean closed;

  EventQueue(Batching batching, int batchBytesMax) {
    this.batching = batching;
    this.batchBytesMax = Math.min(batchBytesMax, BYTES_MAX / 2);
  }

  /** Returns false if there is no room within the time, or the queue is closed. */
  boolean add(Pending event, Duration timeout) throws InterruptedException {
    BooleanSupplier fits = () -> events.size() < batching.bufferSize() && bytes + event.bytes.length <= BYTES_MAX;
    lock.lock();
    try {
      await(notFull, timeout, fits);
      if (closed || !fits.getAsBoolean()) {
        return false;
      }
      events.add(event);
      bytes += event.bytes.length;
      if (events.size() == 1 || isBatchFull()) {
        batchReady.signal();
      }
      return true;
    } finally {
      lock.unlock();
    }
  }

  /** Waits for the next batch; empty when the queue is closed and drained. */
  List<Pending> take() throws InterruptedException {
    lock.lock();
    try {
      while (events.isEmpty() && !closed) {
        batchReady.await();
      }
      await(batchReady, batching.maxWait(), this::isBatchFull);
      var batch = new ArrayList<Pending>();
      long taken = 0;
      while (!events.isEmpty() && batch.size() < batching.maxSize()
          && (batch.isEmpty() || taken + events.getFirst().bytes.length <= batchBytesMax)) {
        taken += events.getFirst().bytes.length;
        batch.add(events.removeFirst());
      }
      bytes -= taken;
      notFull.signalAll();
      return batch;
    } finally {
      lock.unlock();
    }
  }

  /** Delays the thread that takes batches, but not past {@link #close}. Returns whether the queue is still open. */
  boolean pause(Duration time) throws InterruptedException {
    lock.lock();
    try {
      await(batchReady, time, () -> false);
      return !closed;
    } finally {
      lock.unlock();
    }
  }

  private boolean isBatchFull() {
    return events.size() >= Math.min(batching.maxSize(), batching.bufferSize()) || bytes >= batchBytesMax;
  }

  private void await(Condition condition, Duration time, BooleanSupplier done) throws InterruptedException {
    long nanos = time.toNanos();
    while (nanos > 0 && !closed && !done.getAsBoolean()) {
      nanos = condition.awaitNanos(nanos);
    }
  }

  /** Takes no more events, and hands out the remaining ones without delay. */
  void close() {
    lock.lock();
    try {
      closed = true;
      batchReady.signalAll();
      notFull.signalAll();
    } finally {
      lock.unlock();
    }
  }
}
