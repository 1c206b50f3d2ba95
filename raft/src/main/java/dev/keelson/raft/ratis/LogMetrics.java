package dev.keelson.raft.ratis;

import dev.keelson.base.meter.Histogram;
import dev.keelson.base.meter.Timings;
import dev.keelson.base.time.SystemTime;
import dev.keelson.base.time.Time;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.ratis.metrics.LongCounter;
import org.apache.ratis.metrics.MetricRegistries;
import org.apache.ratis.metrics.MetricRegistryInfo;
import org.apache.ratis.metrics.RatisMetricRegistry;
import org.apache.ratis.metrics.Timekeeper;
import org.apache.ratis.util.TimeDuration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Receives Ratis' metrics. It keeps only the duration of log syncs and drops the rest, which saves some dozen updates
 * for each request. Ratis finds this class through the service loader. Thread-safe.
 */
public final class LogMetrics extends MetricRegistries {
  private static final Logger LOG = LoggerFactory.getLogger(LogMetrics.class);
  private static final String SYNC_TIMER = "syncTime";
  private static final Duration SLOW_SYNC = Duration.ofSeconds(1);
  private static final Timekeeper.Context DROPPED = () -> 0;

  private final Map<MetricRegistryInfo, Registry> registries = new ConcurrentHashMap<>();
  private final Map<String, Timings> syncs = new ConcurrentHashMap<>();
  private final Time time = SystemTime.CLOCK;

  /** Returns the durations of one member's log syncs. */
  static Histogram syncs(String ratisMember) {
    return MetricRegistries.global() instanceof LogMetrics ours
        ? ours.syncsOf(ratisMember).histogram()
        : Timings.ofDisk().histogram();
  }

  @Override
  public void clear() {
    registries.clear();
  }

  @Override
  public RatisMetricRegistry create(MetricRegistryInfo info) {
    return registries.computeIfAbsent(info, Registry::new);
  }

  @Override
  public boolean remove(MetricRegistryInfo info) {
    return registries.remove(info) != null;
  }

  @Override
  public Optional<RatisMetricRegistry> get(MetricRegistryInfo info) {
    return Optional.ofNullable(registries.get(info));
  }

  @Override
  public Set<MetricRegistryInfo> getMetricRegistryInfos() {
    return Set.copyOf(registries.keySet());
  }

  @Override
  public Collection<RatisMetricRegistry> getMetricRegistries() {
    return List.copyOf(registries.values());
  }

  @Override
  public void addReporterRegistration(Consumer<RatisMetricRegistry> start, Consumer<RatisMetricRegistry> stop) {}

  @Override
  public void enableJmxReporter() {}

  @Override
  public void enableConsoleReporter(TimeDuration rate) {}

  private Timings syncsOf(String ratisMember) {
    return syncs.computeIfAbsent(ratisMember, _ -> Timings.ofDisk());
  }

  private final class Registry implements RatisMetricRegistry {
    private final MetricRegistryInfo info;

    private Registry(MetricRegistryInfo info) {
      this.info = info;
    }

    @Override
    public Timekeeper timer(String name) {
      if (!name.equals(SYNC_TIMER)) {
        return () -> DROPPED;
      }
      Timings times = syncsOf(info.getPrefix());
      return () -> {
        long started = time.monotonicNanos();
        return () -> {
          long taken = time.monotonicNanos() - started;
          times.add(taken);
          if (taken > SLOW_SYNC.toNanos()) { // operators search for etcd's words
            LOG.warn("slow fdatasync of the Raft log: {} ms", Duration.ofNanos(taken).toMillis());
          }
          return taken;
        };
      };
    }

    @Override
    public LongCounter counter(String name) {
      return DroppedCounter.INSTANCE;
    }

    @Override
    public boolean remove(String name) {
      return true;
    }

    @Override
    public <T> void gauge(String name, Supplier<Supplier<T>> gauge) {}

    @Override
    public MetricRegistryInfo getMetricRegistryInfo() {
      return info;
    }
  }

  private enum DroppedCounter implements LongCounter {
    INSTANCE;

    @Override
    public void inc(long n) {}

    @Override
    public void dec(long n) {}

    @Override
    public long getCount() {
      return 0;
    }
  }
}
