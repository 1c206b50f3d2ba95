package dev.keelson.orchestrator.client.queue;

import dev.keelson.base.time.Backoff;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Task;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.PriorityQueue;
import java.util.SequencedMap;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

/**
 * A queue of keys in the order in which they were added. A key that is added while it is being processed is processed
 * again afterwards. Thread-safe.
 */
public final class WorkQueue<K> implements AutoCloseable {
  private final InstantSource clock;
  private final Backoff backoff;
  private final QueueObserver observer;
  private final ReentrantLock lock = new ReentrantLock();
  private final Condition changed = lock.newCondition();

  /** The queued keys, with the time at which each was added. */
  private final SequencedMap<K, Instant> ready = new LinkedHashMap<>();
  private final Map<K, Instant> processing = new HashMap<>();

  /** Keys that were added while being processed. */
  private final Map<K, Instant> dirty = new HashMap<>();

  private final Map<K, Instant> due = new HashMap<>();
  private final PriorityQueue<DelayedKey<K>> delayQueue = new PriorityQueue<>(Comparator.comparing(DelayedKey::at));
  private final Map<K, Integer> failures = new HashMap<>();
  private Instant lastClockReading = Instant.MIN;
  private boolean closed;

  private record DelayedKey<K>(K key, Instant at) {}

  public WorkQueue(InstantSource clock, Backoff backoff) {
    this(clock, backoff, QueueObserver.NONE);
  }

  public WorkQueue(InstantSource clock, Backoff backoff, QueueObserver observer) {
    this.clock = clock;
    this.backoff = backoff;
    this.observer = observer;
  }

  public void add(K key) {
    lock.lock();
    try {
      enqueue(key);
    } finally {
      lock.unlock();
    }
  }

  /** Adds a key after a delay; if there are several delays for a key, the earliest counts. */
  public void addAfter(K key, Duration delay) {
    lock.lock();
    try {
      delay(key, delay);
    } finally {
      lock.unlock();
    }
  }

  /** Requeues a failed key with exponential backoff. */
  public void addAfterFailure(K key) {
    lock.lock();
    try {
      delay(key, backoff.after(failures.merge(key, 1, Integer::sum)));
    } finally {
      lock.unlock();
    }
  }

  /** How often the work for this key has failed since it last succeeded. */
  public int failures(K key) {
    lock.lock();
    try {
      return failures.getOrDefault(key, 0);
    } finally {
      lock.unlock();
    }
  }

  /** Resets the key's backoff after a success. */
  public void forget(K key) {
    lock.lock();
    try {
      failures.remove(key);
    } finally {
      lock.unlock();
    }
  }

  /** Waits for a key, which is the caller's until {@link #done}; empty when the queue was closed. */
  public Optional<K> take() throws InterruptedException {
    lock.lock();
    try {
      while (!closed) {
        promote();
        if (!ready.isEmpty()) {
          var next = ready.pollFirstEntry();
          var now = clock.instant();
          processing.put(next.getKey(), now);
          observer.taken(Duration.between(next.getValue(), now));
          return Optional.of(next.getKey());
        }
        var time = now(); // before the peek: it may reschedule the delayed keys
        var soonest = delayQueue.peek();
        if (soonest == null) {
          changed.await();
        } else {
          changed.awaitNanos(Duration.between(time, soonest.at()).toNanos());
        }
      }
      return Optional.empty();
    } finally {
      lock.unlock();
    }
  }

  /** Processes one key. It requeues the key itself if there is more to do. */
  @FunctionalInterface
  public interface Handler<K> {
    void handle(K key) throws InterruptedException;
  }

  /** Returns a worker's task that hands one key after another to the handler, until the queue is closed. */
  public Task drainTo(Handler<K> handler) {
    return () -> {
      var key = take();
      if (key.isEmpty()) {
        return Next.done();
      }
      try {
        handler.handle(key.get());
      } finally {
        done(key.get());
      }
      return Next.now();
    };
  }

  /** Marks the processing of a key as finished, whether it succeeded or not. */
  public void done(K key) {
    lock.lock();
    try {
      var since = processing.remove(key);
      if (since != null) {
        observer.done(Duration.between(since, clock.instant()));
      }
      var addedAt = dirty.remove(key);
      if (addedAt != null) {
        due.remove(key);
        ready.put(key, addedAt);
        changed.signal();
      }
    } finally {
      lock.unlock();
    }
  }

  /** How many keys are ready and wait for a worker. */
  public int depth() {
    lock.lock();
    try {
      return ready.size();
    } finally {
      lock.unlock();
    }
  }

  /** Returns the elapsed time of each key that is being processed. */
  public List<Duration> unfinished() {
    lock.lock();
    try {
      var now = clock.instant();
      return processing.values().stream().map(since -> Duration.between(since, now)).toList();
    } finally {
      lock.unlock();
    }
  }

  /** Wakes all waiting threads. */
  @Override
  public void close() {
    lock.lock();
    try {
      closed = true;
      changed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  private void enqueue(K key) {
    due.remove(key);
    var target = processing.containsKey(key) ? dirty : ready;
    if (target.putIfAbsent(key, clock.instant()) == null) {
      observer.added();
      changed.signal();
    }
  }

  private void delay(K key, Duration delay) {
    observer.delayed();
    if (!delay.isPositive()) {
      enqueue(key);
      return;
    }
    var at = now().plus(delay);
    var known = due.get(key);
    if (known == null || at.isBefore(known)) {
      due.put(key, at);
      delayQueue.add(new DelayedKey<>(key, at));
      changed.signal();
    }
  }

  /** Queues the delayed keys that are due, and drops entries that an earlier one has superseded. */
  private void promote() {
    var now = now();
    for (var next = delayQueue.peek(); next != null && !next.at().isAfter(now); next = delayQueue.peek()) {
      delayQueue.remove();
      if (due.remove(next.key(), next.at())) {
        enqueue(next.key());
      }
    }
  }

  /** Returns the time. If the clock was set back, shifts the delayed keys too, so that they do not wait longer. */
  private Instant now() {
    var now = clock.instant();
    if (now.isBefore(lastClockReading)) {
      var back = Duration.between(now, lastClockReading);
      var waiting = List.copyOf(delayQueue);
      delayQueue.clear();
      waiting.forEach(each -> delayQueue.add(new DelayedKey<>(each.key(), each.at().minus(back))));
      due.replaceAll((_, at) -> at.minus(back));
    }
    lastClockReading = now;
    return now;
  }
}
