package dev.keelson.orchestrator.endpoint.write;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.time.Time;
import dev.keelson.orchestrator.registry.Author;
import dev.keelson.orchestrator.registry.ObjectRegistry;
import dev.keelson.orchestrator.status.Refusals;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Delays updates that are marked as not urgent and releases them together, so that the store syncs its log once for
 * many. Each remains its own compare-and-set, and gets its response when it is durable. Thread-safe: each update waits
 * on its request's thread.
 */
public final class WriteBatches {
  private static final int WRITES_MAX = 128;
  /** A batch ends when no write arrives for this long: further writes may be waiting for its flow control seats. */
  private static final Duration GAP = Duration.ofMillis(20);
  private static final Duration DELAY_MAX = Duration.ofMillis(250);

  private final Time time;
  private final int writesMax;
  private final Duration gap;
  private final Duration delayMax;
  /** Guarded by this object's lock, like the count in it. */
  private @Nullable Batch open;

  private static final class Batch {
    final CountDownLatch released = new CountDownLatch(1);
    int writes;
    volatile long arrivedNanos;
  }

  public WriteBatches(Time time) {
    this(time, WRITES_MAX, GAP, DELAY_MAX);
  }

  WriteBatches(Time time, int writesMax, Duration gap, Duration delayMax) {
    this.time = time;
    this.writesMax = writesMax;
    this.gap = gap;
    this.delayMax = delayMax;
  }

  /** Wraps a registry so that {@code replace} waits for a batch. */
  public ObjectRegistry of(ObjectRegistry objects) {
    return new Batched(this, objects);
  }

  /** Joins the open batch and waits for its release. The batch's first writer runs the timer. */
  void await() throws InterruptedException {
    Batch batch;
    int position;
    synchronized (this) {
      batch = open == null ? new Batch() : open;
      open = batch;
      position = ++batch.writes;
      batch.arrivedNanos = time.monotonicNanos();
      if (position == writesMax) {
        release(batch);
      }
    }
    if (position > 1) {
      batch.released.await();
      return;
    }
    try {
      awaitEnd(batch);
    } finally {
      release(batch);
    }
  }

  private void awaitEnd(Batch batch) throws InterruptedException {
    long began = time.monotonicNanos();
    long left = gap.toNanos();
    while (left > 0 && !batch.released.await(left, TimeUnit.NANOSECONDS)) {
      long now = time.monotonicNanos();
      left = Math.min(gap.toNanos() - (now - batch.arrivedNanos), delayMax.toNanos() - (now - began));
    }
  }

  private synchronized void release(Batch batch) {
    if (batch.equals(open)) {
      open = null;
    }
    batch.released.countDown();
  }

  private record Batched(WriteBatches batches, ObjectRegistry objects) implements ObjectRegistry {
    @Override
    public Optional<ObjectNode> replace(ObjectNode object, ObjectNode old, Author author) {
      try {
        batches.await();
      } catch (InterruptedException _) {
        Thread.currentThread().interrupt();
        throw Refusals.timeout("Timeout: the request was canceled", 0);
      }
      return objects.replace(object, old, author);
    }

    @Override
    public Optional<ObjectNode> find(String namespace, String name) {
      return objects.find(namespace, name);
    }

    @Override
    public Optional<ObjectNode> cached(String namespace, String name) {
      return objects.cached(namespace, name);
    }

    @Override
    public ObjectNode create(ObjectNode object, Author author) {
      return objects.create(object, author);
    }

    @Override
    public Optional<ObjectNode> remove(ObjectNode old, Author author) {
      return objects.remove(old, author);
    }

    @Override
    public boolean isStale(ObjectNode old) {
      return objects.isStale(old);
    }
  }
}
