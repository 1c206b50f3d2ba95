package dev.keelson.agent.metrics;

import dev.keelson.serving.metrics.Family;
import dev.keelson.serving.metrics.Registry;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** A page of metrics, as Prometheus reads it. */
public record Page(String text) {
  public static Page of(List<Family> families) {
    return new Page(new String(new Registry(families).render(), StandardCharsets.UTF_8));
  }

  /** The value of a series, whose labels are sorted and in single quotes. */
  public double value(String series) {
    var start = series.replace('\'', '"') + " ";
    return text.lines().filter(line -> line.startsWith(start)).findFirst()
        .map(line -> Double.parseDouble(line.substring(start.length())))
        .orElseThrow(() -> new AssertionError("no " + series + " in\n" + text));
  }
}
