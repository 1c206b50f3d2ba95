package dev.keelson.agent.metrics;

import dev.keelson.serving.metrics.Family;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.stream.Collectors;

/** A counter with labels. Thread-safe. */
public final class LabelledCounter {
  private final String name;
  private final String help;
  private final LabelledSeries<LongAdder> series;

  public LabelledCounter(String name, String help, String... labels) {
    this.name = name;
    this.help = help;
    this.series = new LabelledSeries<>(List.of(labels), LongAdder::new);
  }

  /** Returns the series with these label values, which is exported from now on. */
  public LongAdder of(String... values) {
    return series.of(values);
  }

  /** Stops exporting the series whose first labels have these values. */
  public void remove(String... firstValues) {
    series.remove(firstValues);
  }

  public Family family() {
    return Family.labelled(name, Family.Kind.COUNTER, help, () -> series.byLabels().entrySet().stream()
        .collect(Collectors.toMap(Map.Entry::getKey, entry -> entry.getValue().doubleValue())));
  }
}
