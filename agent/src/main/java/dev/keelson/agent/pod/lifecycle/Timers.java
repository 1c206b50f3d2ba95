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
 * Tasks by time; those of the same time in the order in which they were added. Owned by the loop. It contains a few
 * entries for each pod.
 */
public final class Timers {
  private static final Logger LOG = LoggerFactory.getLogger(Timers.class);

  private final PriorityQueue<Entry> entries =
      new PriorityQueue<>(Comparator.comparing(Entry::at).thenComparingLong(Entry::order));
  private long ordered;
  private Instant now;

  private record Entry(Instant at, long order, Runnable action) {}

  public Timers(Instant now) {
    this.now = now;
  }

  /** The time up to which everything has happened. */
  public Instant now() {
    return now;
  }

  public void after(Duration delay, Runnable action) {
    at(now.plus(delay), action);
  }

  public void at(Instant time, Runnable action) {
    entries.add(new Entry(time, ordered++, action));
  }

  Optional<Instant> next() {
    return Optional.ofNullable(entries.peek()).map(Entry::at);
  }

  /** Lets everything happen that is due by then, and what follows from it at once. */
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

  /** A clock that was set back takes along what waits: else it would wait for so much longer. */
  private void setBack(Instant time) {
    var back = Duration.between(time, now);
    var waiting = List.copyOf(entries);
    entries.clear();
    waiting.forEach(each -> entries.add(new Entry(each.at().minus(back), each.order(), each.action())));
    now = time;
  }
}
