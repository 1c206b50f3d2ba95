package dev.keelson.agent.stats;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.agent.cgroup.Usage;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.locks.ReentrantLock;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The node's CPU and memory usage in the last hour, in memory. The worker "usage-history" adds the readings, and any
 * thread may read them. The lock guards them.
 */
public final class UsageHistory implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(UsageHistory.class);
  private static final Duration PERIOD = Duration.ofSeconds(30);
  /** An hour of intervals. */
  private static final int READINGS_MAX = 121;
  /** A shorter interval would measure mostly noise. */
  private static final Duration MIN_INTERVAL = Duration.ofSeconds(5);

  private final Source source;
  private final InstantSource clock;
  private final ReentrantLock lock = new ReentrantLock();
  private final Deque<Reading> readings = new ArrayDeque<>();
  private final Worker sampler = Workers.SYSTEM.named("usage-history").build(this::run);

  @FunctionalInterface
  public interface Source {
    Optional<Usage> read() throws IOException;
  }

  private record Reading(Instant time, long cpuNanos, long memoryBytes) {}

  UsageHistory(Source source, InstantSource clock) {
    this.source = source;
    this.clock = clock;
  }

  public static UsageHistory start(Source source, InstantSource clock) {
    var history = new UsageHistory(source, clock);
    history.sampler.start();
    return history;
  }

  private Next run() {
    sample();
    return Next.after(PERIOD);
  }

  void sample() {
    read().ifPresent(reading -> {
      lock.lock();
      try {
        if (readings.size() == READINGS_MAX) {
          readings.removeFirst();
        }
        readings.addLast(reading);
      } finally {
        lock.unlock();
      }
    });
  }

  private Optional<Reading> read() {
    try {
      return source.read()
          .map(usage -> new Reading(clock.instant(), usage.cpuNanos(), usage.memory().workingSetBytes()));
    } catch (IOException | RuntimeException unreadable) {
      LOG.debug("Failed to read the node's resource usage", unreadable);
      return Optional.empty();
    }
  }

  /** Returns the samples as JSON, from the oldest to now. Each sample has the mean CPU usage since the one before. */
  String toJson() {
    var all = new ArrayList<Reading>();
    lock.lock();
    try {
      all.addAll(readings);
    } finally {
      lock.unlock();
    }
    read().ifPresent(all::add);
    var json = JsonNodeFactory.instance.objectNode();
    var samples = json.putArray("samples");
    for (int i = 1; i < all.size(); i++) {
      var before = all.get(i - 1);
      var reading = all.get(i);
      var between = Duration.between(before.time(), reading.time());
      if (between.compareTo(MIN_INTERVAL) >= 0) {
        long used = Math.max(0, reading.cpuNanos() - before.cpuNanos());
        samples.addObject().put("time", reading.time().toString())
            .put("usageNanoCores", Math.round(used * 1e3 / between.toMillis()))
            .put("workingSetBytes", reading.memoryBytes());
      }
    }
    return json.toString();
  }

  @Override
  public void close() {
    sampler.cancel();
  }
}
