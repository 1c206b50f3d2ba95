package dev.keelson.serving.metrics;

import dev.keelson.base.meter.Histogram;
import java.util.List;
import java.util.Map;
import java.util.function.DoubleSupplier;
import java.util.function.Supplier;

/**
 * One metric under its exact name.
 *
 * <p>Prometheus' Java library is not used: it insists on {@code _total} for counters and forbids it for gauges, and
 * etcd has both the other way round.
 *
 * @param samples called for each scrape, on any thread
 */
public record Family(String name, Kind kind, String help, Supplier<List<Sample>> samples) {
  public enum Kind {
    COUNTER,
    GAUGE,
    HISTOGRAM
  }

  public static Family gauge(String name, String help, DoubleSupplier value) {
    return new Family(name, Kind.GAUGE, help, () -> List.of(Sample.of(value.getAsDouble())));
  }

  public static Family counter(String name, String help, DoubleSupplier value) {
    return new Family(name, Kind.COUNTER, help, () -> List.of(Sample.of(value.getAsDouble())));
  }

  /** Creates a gauge with the value 1, whose label carries the information. */
  public static Family info(String name, String help, String label, Supplier<String> value) {
    return new Family(name, Kind.GAUGE, help, () -> List.of(Sample.of(Map.of(label, value.get()), 1)));
  }

  /** Creates a metric with a value for each set of labels. */
  public static Family labelled(String name, Kind kind, String help,
      Supplier<Map<Map<String, String>, Double>> current) {
    return new Family(name, kind, help, () -> current.get().entrySet().stream()
        .map(entry -> Sample.of(entry.getKey(), entry.getValue()))
        .toList());
  }

  public static Family histogram(String name, String help, Supplier<Histogram> current) {
    return new Family(name, Kind.HISTOGRAM, help, () -> Sample.of(Map.of(), current.get()));
  }

  /** Creates a metric with a histogram for each set of labels, from live {@link Durations}. */
  public static Family durations(String name, String help, Supplier<Map<Map<String, String>, Durations>> current) {
    return new Family(name, Kind.HISTOGRAM, help, () -> current.get().entrySet().stream()
        .flatMap(entry -> Sample.of(entry.getKey(), entry.getValue().histogram()).stream())
        .toList());
  }

  /** Creates a metric with a histogram for each set of labels, from snapshots. */
  public static Family histograms(String name, String help, Supplier<Map<Map<String, String>, Histogram>> current) {
    return new Family(name, Kind.HISTOGRAM, help, () -> current.get().entrySet().stream()
        .flatMap(entry -> Sample.of(entry.getKey(), entry.getValue()).stream())
        .toList());
  }
}
