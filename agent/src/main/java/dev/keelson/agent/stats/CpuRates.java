package dev.keelson.agent.stats;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.locks.ReentrantLock;

/** Computes CPU usage per second from the previous reading. Thread-safe. */
final class CpuRates {
  /** A shorter interval would measure mostly noise. */
  private static final Duration MIN_INTERVAL = Duration.ofSeconds(5);

  private static final Duration RETENTION = Duration.ofMinutes(10);
  private static final double MILLIS_PER_SECOND = 1e3;

  /** The id of the whole node. */
  static final String NODE = "/";

  private final long nodeNanosAtStart;
  private final ReentrantLock lock = new ReentrantLock();
  private final Map<String, Sample> samples = new HashMap<>();

  private record Sample(Instant at, long cpuNanos, long perSecond) {}

  /** @param nodeNanosAtStart the node's CPU time when the agent started; pods and containers start at zero */
  CpuRates(long nodeNanosAtStart) {
    this.nodeNanosAtStart = nodeNanosAtStart;
  }

  /** Returns the CPU usage in nanoseconds per second. The first interval of an id begins at {@code since}. */
  long rate(String id, long cpuNanos, Instant since, Instant now) {
    lock.lock();
    try {
      var last = samples.getOrDefault(id, new Sample(since, id.equals(NODE) ? nodeNanosAtStart : 0, 0));
      var between = Duration.between(last.at(), now);
      if (samples.containsKey(id) && between.compareTo(MIN_INTERVAL) < 0) {
        return last.perSecond();
      }
      // Start times are known to a second only, so a first interval cannot be taken as shorter than that.
      double seconds = Math.max(1, between.toMillis() / MILLIS_PER_SECOND);
      long perSecond = Math.round(Math.max(0, cpuNanos - last.cpuNanos()) / seconds);
      samples.put(id, new Sample(now, cpuNanos, perSecond));
      return perSecond;
    } finally {
      lock.unlock();
    }
  }

  /** Drops readings of groups that are no longer requested. */
  void forgetOld(Instant now) {
    lock.lock();
    try {
      samples.values().removeIf(sample -> sample.at().plus(RETENTION).isBefore(now));
    } finally {
      lock.unlock();
    }
  }
}
