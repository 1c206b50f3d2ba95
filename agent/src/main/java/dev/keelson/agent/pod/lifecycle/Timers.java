package dev.keelson.agent.pod.lifecycle;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.PriorityQueue;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A queue of timed tasks, a few per pod. Tasks with the same time run in the order in which they were added. Only the
 * worker of {@link Loop} calls it.
 */
public final class Timers {
  private static final Logger LOG = LoggerFactory.getLogger(Timers.class);

  private final PriorityQueue<Entry> entries =
      new PriorityQueue<>(Comparator.comparing(Entry::at).thenComparingLong(Entry::order));
  private long nextOrder;
  private Instant now;

  private record Entry(Instant at, long order, Runnable action) {}

  public Timers(Instant now) {
    this.now = now;
  }

  /** Returns the time up to which all timers have run. */
  public Instant now() {
    return now;
  }

  public void after(Duration delay, Runnable action) {
    at(now.plus(delay), action);
  }

  public void at(Instant time, Runnable action) {
    entries.add(new Entry(time, nextOrder++, action));
  }

  Optional<Instant> next() {
    return Optional.ofNullable(entries.peek()).map(Entry::at);
  }

  /** Runs all tasks that are due by {@code time}, including those that are added meanwhile. */
  public void advance(Instant time) {
    if (time.isBefore(now)) {
      setBack(time);
    }
    for (var next = entries.peek(); next != null && !next.at().isAfter(time); next = entries.peek()) {
      entries.remove();
      now = next.at().isAfter(now) ? next.at() : now;
      try {
        next.action().run();
      } catch (RuntimeException failed) {
        LOG.error("Failed to run a timer of the pod lifecycle", failed);
      }
    }
    now = time.isAfter(now) ? time : now;
  }

  /** Moves the timers back with the clock, so that their remaining delays do not grow. */
  private void setBack(Instant time) {
    var back = Duration.between(time, now);
    var waiting = List.copyOf(entries);
    entries.clear();
    waiting.forEach(each -> entries.add(new Entry(each.at().minus(back), each.order(), each.action())));
    now = time;
  }
}
