package dev.keelson.agent.metrics;

import dev.keelson.serving.metrics.Durations;
import dev.keelson.serving.metrics.Family;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.DoubleStream;

/** A histogram of durations with labels. Thread-safe. */
public final class Timer {
  /** The default buckets of Prometheus' clients, in seconds. */
  public static final List<Double> DEFAULT_BUCKETS = List.of(0.005, 0.01, 0.025, 0.05, 0.1, 0.25, 0.5, 1.0, 2.5, 5.0,
      10.0);

  private final String name;
  private final String help;
  private final LabelledSeries<Durations> series;

  /** A measurement, which ends when it is closed. */
  public interface Span extends AutoCloseable {
    @Override
    void close();
  }

  public Timer(String name, String help, List<Double> buckets, String... labels) {
    this.name = name;
    this.help = help;
    this.series = new LabelledSeries<>(List.of(labels), () -> new Durations(buckets));
    if (labels.length == 0) {
      var _ = series.of();
    }
  }

  public static List<Double> exponential(double first, double factor, int count) {
    return DoubleStream.iterate(first, bound -> bound * factor).limit(count).boxed().toList();
  }

  /** Returns the series with these label values, which is exported from now on. */
  public Durations of(String... values) {
    return series.of(values);
  }

  public Span start(InstantSource clock, String... values) {
    var began = clock.instant();
    return () -> of(values).add(Duration.between(began, clock.instant()));
  }

  /** Stops exporting the series whose first labels have these values. */
  public void remove(String... firstValues) {
    series.remove(firstValues);
  }

  public Family family() {
    return Family.durations(name, help, series::byLabels);
  }
}
