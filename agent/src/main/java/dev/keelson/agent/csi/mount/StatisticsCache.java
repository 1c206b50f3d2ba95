package dev.keelson.agent.csi.mount;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Caches the usage of volumes. A query may block, so each runs on its own thread: only on a scrape, at most once a
 * minute, and one at a time per volume. Thread-safe.
 *
 * @param <K> identifies a volume
 */
public final class StatisticsCache<K> {
  /** Kubelet's period for volume statistics. */
  private static final Duration PERIOD = Duration.ofMinutes(1);

  /** How long a scrape waits for the queries that it has started. Later results are for the next scrape. */
  private static final Duration SCRAPE_TIMEOUT = Duration.ofSeconds(1);

  private final InstantSource clock;
  private final Function<Runnable, Thread> startThread;
  private final Map<K, VolumeStats> results = new ConcurrentHashMap<>();

  /** When each volume is next queried; {@link Instant#MAX} while a query runs. */
  private final Map<K, Instant> due = new ConcurrentHashMap<>();

  public StatisticsCache(InstantSource clock, Function<Runnable, Thread> startThread) {
    this.clock = clock;
    this.startThread = startThread;
  }

  /** Returns the latest results of these queries, and forgets all others. */
  public Map<K, VolumeStats> collect(Map<K, Supplier<Optional<VolumeStats>>> queries) {
    var end = clock.instant().plus(SCRAPE_TIMEOUT);
    try {
      for (var query : start(queries)) {
        var _ = query.join(Duration.between(clock.instant(), end));
      }
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
    }
    return new HashMap<>(results);
  }

  private synchronized List<Thread> start(Map<K, Supplier<Optional<VolumeStats>>> queries) {
    results.keySet().retainAll(queries.keySet());
    due.keySet().retainAll(queries.keySet());
    var now = clock.instant();
    var stale = queries.entrySet().stream().filter(each -> !due.getOrDefault(each.getKey(), now).isAfter(now)).toList();
    stale.forEach(each -> due.put(each.getKey(), Instant.MAX));
    return stale.stream().map(each -> startThread.apply(() -> run(each.getKey(), each.getValue()))).toList();
  }

  private void run(K volume, Supplier<Optional<VolumeStats>> query) {
    try {
      query.get().ifPresentOrElse(stats -> results.put(volume, stats), () -> results.remove(volume));
    } finally {
      due.put(volume, clock.instant().plus(PERIOD));
    }
  }
}
