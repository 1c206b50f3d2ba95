package dev.keelson.orchestrator.client.queue;

import dev.keelson.base.time.Backoff;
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
  private final Condition moved = lock.newCondition();

  /** The queued keys, with the time at which each was added. */
  private final SequencedMap<K, Instant> ready = new LinkedHashMap<>();
  private final Map<K, Instant> working = new HashMap<>();

  /** Keys that were added while being processed. */
  private final Map<K, Instant> again = new HashMap<>();

  private final Map<K, Instant> due = new HashMap<>();
  private final PriorityQueue<Later<K>> later = new PriorityQueue<>(Comparator.comparing(Later::at));
  private final Map<K, Integer> failures = new HashMap<>();
  private Instant seen = Instant.MIN;
  private boolean closed;

  private record Later<K>(K key, Instant at) {}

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
          working.put(next.getKey(), now);
          observer.taken(Duration.between(next.getValue(), now));
          return Optional.of(next.getKey());
        }
        var time = now(); // before the peek: it may reschedule the delayed keys
        var soonest = later.peek();
        if (soonest == null) {
          moved.await();
        } else {
          moved.awaitNanos(Duration.between(time, soonest.at()).toNanos());
        }
      }
      return Optional.empty();
    } finally {
      lock.unlock();
    }
  }

  /** Marks the processing of a key as finished, whether it succeeded or not. */
  public void done(K key) {
    lock.lock();
    try {
      var since = working.remove(key);
      if (since != null) {
        observer.done(Duration.between(since, clock.instant()));
      }
      var wanted = again.remove(key);
      if (wanted != null) {
        due.remove(key);
        ready.put(key, wanted);
        moved.signal();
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
      return working.values().stream().map(since -> Duration.between(since, now)).toList();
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
      moved.signalAll();
    } finally {
      lock.unlock();
    }
  }

  private void enqueue(K key) {
    due.remove(key);
    var place = working.containsKey(key) ? again : ready;
    if (place.putIfAbsent(key, clock.instant()) == null) {
      observer.added();
      moved.signal();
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
      later.add(new Later<>(key, at));
      moved.signal();
    }
  }

  /** Queues the delayed keys that are due, and drops entries that an earlier one has superseded. */
  private void promote() {
    var now = now();
    for (var next = later.peek(); next != null && !next.at().isAfter(now); next = later.peek()) {
      later.remove();
      if (due.remove(next.key(), next.at())) {
        enqueue(next.key());
      }
    }
  }

  /** Returns the time. If the clock was set back, shifts the delayed keys too, so that they do not wait longer. */
  private Instant now() {
    var now = clock.instant();
    if (now.isBefore(seen)) {
      var back = Duration.between(now, seen);
      var waiting = List.copyOf(later);
      later.clear();
      waiting.forEach(each -> later.add(new Later<>(each.key(), each.at().minus(back))));
      due.replaceAll((_, at) -> at.minus(back));
    }
    seen = now;
    return now;
  }
}
