package dev.keelson.base.meter;

import java.util.List;

/**
 * A histogram of durations at one moment.
 *
 * @param boundsSeconds upper bounds, ascending, without the infinite one
 * @param counts the count of each bucket, including the infinite one; not cumulative
 */
public record Histogram(List<Double> boundsSeconds, List<Long> counts, double sumSeconds) {
  public Histogram {
    boundsSeconds = List.copyOf(boundsSeconds);
    counts = List.copyOf(counts);
    if (counts.size() != boundsSeconds.size() + 1) {
      throw new IllegalArgumentException(counts.size() + " counts for " + boundsSeconds.size() + " bounds");
    }
  }
}
