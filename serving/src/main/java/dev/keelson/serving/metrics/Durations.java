package dev.keelson.serving.metrics;

import dev.keelson.base.meter.Histogram;
import dev.keelson.base.meter.Timings;
import java.time.Duration;
import java.util.List;

/** A histogram of durations. Thread-safe. */
public final class Durations {
  private final Timings timings;

  /** Creates buckets with these ascending upper bounds, and an infinite one. */
  public Durations(List<Double> boundsSeconds) {
    this.timings = new Timings(boundsSeconds);
  }

  public void add(Duration took) {
    timings.add(took.toNanos());
  }

  Histogram histogram() {
    return timings.histogram();
  }
}
