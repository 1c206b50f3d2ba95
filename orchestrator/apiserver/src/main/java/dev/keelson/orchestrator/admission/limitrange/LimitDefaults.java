package dev.keelson.orchestrator.admission.limitrange;

import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.LimitRange;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.value.Quantity;
import dev.keelson.orchestrator.view.MapView;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;

/** Sets default requests and limits of containers, and records them in an annotation. */
final class LimitDefaults {
  private static final String ANNOTATION = "kubernetes.io/limit-ranger";

  private LimitDefaults() {}

  static void apply(LimitRange range, Pod pod) {
    var requests = new LinkedHashMap<String, String>();
    var limits = new LinkedHashMap<String, String>();
    for (var item : range.spec().limits()) {
      if (item.type().equals("Container")) {
        requests.putAll(item.defaultRequest().texts());
        limits.putAll(item.defaultValue().texts());
      }
    }
    var spec = pod.editSpec();
    var notes = new ArrayList<String>();
    spec.containers().forEach(container -> fill(container, "container", requests, limits, notes));
    spec.initContainers().forEach(container -> fill(container, "init container", requests, limits, notes));
    if (!notes.isEmpty()) {
      pod.editMetadata().editAnnotations().put(ANNOTATION, "LimitRanger plugin set: " + String.join("; ", notes));
    }
  }

  private static void fill(
      Container container, String containerKind, Map<String, String> requests, Map<String, String> limits,
      List<String> notes) {
    note(fill(requests, () -> container.editResources().editRequests()), "request for " + containerKind, container,
        notes);
    note(fill(limits, () -> container.editResources().editLimits()), "limit for " + containerKind, container, notes);
  }

  private static void note(Set<String> defaulted, String what, Container container, List<String> notes) {
    if (!defaulted.isEmpty()) {
      notes.add(String.join(", ", defaulted) + " " + what + " " + container.name());
    }
  }

  private static Set<String> fill(Map<String, String> defaults, Supplier<MapView<Quantity>> amounts) {
    var defaulted = new TreeSet<String>();
    for (var each : defaults.entrySet()) {
      if (amounts.get().texts().putIfAbsent(each.getKey(), each.getValue()) == null) {
        defaulted.add(each.getKey());
      }
    }
    return defaulted;
  }
}
