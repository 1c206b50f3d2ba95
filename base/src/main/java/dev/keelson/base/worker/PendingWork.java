package dev.keelson.base.worker;

import dev.keelson.base.time.Time;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Queue;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;

/** The pending work of one {@link Worker}: its messages, its timers, and the time of its task. Thread-safe. */
final class PendingWork {
  static final long NEVER = Long.MAX_VALUE;
  static final int MESSAGES_MAX = 4_096;
  /** About 73 years, so that no sum of times overflows. */
  private static final long DELAY_MAX = Long.MAX_VALUE / 4;

  private final Time clock;
  private final long origin;
  private final Duration minInterval;
  private final Queue<Runnable> messages = new ArrayDeque<>();
  private final NavigableSet<Timer> timers =
      new TreeSet<>(Comparator.comparingLong(Timer::due).thenComparingLong(Timer::number));
  private long timersCreated;
  private long taskDue = NEVER;
  private long taskNotBefore;
  private boolean closed;

  record Timer(long due, long number, Runnable action) {}

  PendingWork(Time clock, Duration minInterval) {
    this.clock = clock;
    this.origin = clock.monotonicNanos();
    this.minInterval = minInterval;
  }

  /** Returns when there is room for a message, or none is accepted any more. */
  synchronized void awaitCapacity() throws InterruptedException {
    while (messages.size() >= MESSAGES_MAX && !closed) {
      wait();
    }
  }

  /** Returns false after {@link #close}. */
  synchronized boolean add(Runnable message) {
    notifyAll();
    return !closed && messages.add(message);
  }

  synchronized int messages() {
    return messages.size();
  }

  synchronized Optional<Runnable> takeMessage() {
    if (messages.size() >= MESSAGES_MAX) {
      notifyAll();
    }
    return Optional.ofNullable(messages.poll());
  }

  synchronized Timer addTimer(Duration delay, Runnable action) {
    var timer = new Timer(after(delay), timersCreated++, action);
    if (!closed && timers.add(timer) && timers.first().equals(timer)) {
      notifyAll();
    }
    return timer;
  }

  synchronized void remove(Timer timer) {
    timers.remove(timer);
  }

  synchronized int timers() {
    return timers.size();
  }

  synchronized Optional<Runnable> takeDueTimer() {
    boolean due = !timers.isEmpty() && timers.first().due() <= now();
    return due ? Optional.of(timers.removeFirst().action()) : Optional.empty();
  }

  /** Schedules the task, unless it is already scheduled for an earlier time. */
  synchronized void scheduleTask(Duration delay) {
    long due = after(delay);
    if (due < taskDue) {
      taskDue = due;
      notifyAll();
    }
  }

  /** Returns whether the task is due. If so, it is not due again until it is scheduled. */
  synchronized boolean takeTask() {
    if (closed || Math.max(taskDue, taskNotBefore) > now()) {
      return false;
    }
    taskDue = NEVER;
    taskNotBefore = after(minInterval);
    return true;
  }

  /** The nanoseconds until anything is due: zero if it is due now, and {@link #NEVER} if nothing is pending. */
  synchronized long untilDue() {
    long due = Math.min(Math.max(taskDue, taskNotBefore), timers.isEmpty() ? NEVER : timers.first().due());
    return !messages.isEmpty() ? 0 : due == NEVER ? NEVER : Math.max(0, due - now());
  }

  /** Returns when anything is due, or after {@link #close}. */
  synchronized void awaitDue() throws InterruptedException {
    for (long nanos = untilDue(); nanos > 0 && !closed; nanos = untilDue()) {
      if (nanos == NEVER) {
        wait();
      } else {
        TimeUnit.NANOSECONDS.timedWait(this, nanos);
      }
    }
  }

  /**
   * Refuses further work, and returns the messages that will not run. The first call runs {@code interrupt} under the
   * lock, so a worker that has seen it closed is not interrupted later, during its clean-up.
   */
  synchronized List<Runnable> close(Runnable interrupt) {
    var dropped = List.copyOf(messages);
    messages.clear();
    timers.clear();
    if (!closed) {
      closed = true;
      notifyAll();
      interrupt.run();
    }
    return dropped;
  }

  synchronized boolean isClosed() {
    return closed;
  }

  private long now() {
    return clock.monotonicNanos() - origin;
  }

  private long after(Duration delay) {
    return now() + Math.clamp(TimeUnit.NANOSECONDS.convert(delay), 0, DELAY_MAX);
  }
}
