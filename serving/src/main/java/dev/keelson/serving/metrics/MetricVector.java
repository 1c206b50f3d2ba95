package dev.keelson.serving.metrics;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;

/** A metric with one series for each combination of label values. The caller bounds these values. Thread-safe. */
public final class MetricVector {
  private static final List<Double> BUCKETS = List.of(.001, .005, .01, .025, .05, .1, .25, .5, 1., 2.5, 5., 10.);

  private final List<String> labels;
  private final Map<Map<String, String>, Double> values = new ConcurrentHashMap<>();
  private final Map<Map<String, String>, Durations> durations = new ConcurrentHashMap<>();
  private final Family family;

  public MetricVector(Family.Kind kind, String name, String help, String... labels) {
    this.labels = List.of(labels);
    this.family = kind == Family.Kind.HISTOGRAM
        ? Family.durations(name, help, () -> durations) : Family.labelled(name, kind, help, () -> values);
  }

  /** Increments a counter. */
  public void increment(String... labelValues) {
    values.merge(series(labelValues), 1.0, Double::sum);
  }

  /** Sets a gauge. */
  public void set(double value, String... labelValues) {
    values.put(series(labelValues), value);
  }

  /** Adds a duration to a histogram. */
  public void observe(Duration took, String... labelValues) {
    durations.computeIfAbsent(series(labelValues), _ -> new Durations(BUCKETS)).add(took);
  }

  public Family family() {
    return family;
  }

  private Map<String, String> series(String... labelValues) {
    var series = new TreeMap<String, String>();
    for (int i = 0; i < labelValues.length; i++) {
      series.put(labels.get(i), labelValues[i]);
    }
    return series;
  }
}
