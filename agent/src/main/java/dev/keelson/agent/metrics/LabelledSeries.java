package dev.keelson.agent.metrics;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** The series of one metric, by the values of their labels. Thread-safe. */
final class LabelledSeries<T> {
  private final List<String> labels;
  private final Supplier<T> initial;
  private final Map<List<String>, T> series = new ConcurrentHashMap<>();

  LabelledSeries(List<String> labels, Supplier<T> initial) {
    this.labels = labels;
    this.initial = initial;
  }

  T of(String... values) {
    return series.computeIfAbsent(List.of(values), _ -> initial.get());
  }

  void remove(String... firstValues) {
    var prefix = List.of(firstValues);
    series.keySet().removeIf(values -> values.subList(0, prefix.size()).equals(prefix));
  }

  Map<Map<String, String>, T> byLabels() {
    var result = new HashMap<Map<String, String>, T>();
    series.forEach((values, each) -> {
      var named = new HashMap<String, String>();
      for (int i = 0; i < labels.size(); i++) {
        named.put(labels.get(i), values.get(i));
      }
      result.put(named, each);
    });
    return result;
  }
}
