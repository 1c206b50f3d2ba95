package dev.keelson.orchestrator.aggregate;

import dev.keelson.serving.metrics.Family;
import dev.keelson.serving.metrics.Family.Kind;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/** Counts which APIServices this server has found unavailable, and how often. Thread-safe. */
final class AvailabilityMetrics {
  private final Map<String, Boolean> available = new ConcurrentHashMap<>();
  private final Map<Map<String, String>, Double> outages = new ConcurrentHashMap<>();

  void recordCheck(String name, boolean isAvailable, String reason) {
    var before = available.put(name, isAvailable);
    if (!isAvailable && !Boolean.FALSE.equals(before)) {
      outages.merge(Map.of("name", name, "reason", reason), 1.0, Double::sum);
    }
  }

  void retain(Set<String> names) {
    available.keySet().retainAll(names);
    outages.keySet().removeIf(labels -> !names.contains(labels.get("name")));
  }

  /** @param all the names of all APIServices, including the built-in ones, which are always available */
  List<Family> families(Supplier<List<String>> all) {
    return List.of(
        Family.labelled("aggregator_unavailable_apiservice", Kind.GAUGE,
            "1 if the last check of the APIService has failed.", () -> {
              var now = new HashMap<Map<String, String>, Double>();
              all.get().forEach(name -> now.put(Map.of("name", name), available.getOrDefault(name, true) ? 0.0 : 1.0));
              return now;
            }),
        Family.labelled("aggregator_unavailable_apiservice_total", Kind.COUNTER,
            "How often the APIService has become unavailable, by reason.", () -> Map.copyOf(outages)));
  }
}
