package dev.keelson.agent.pod.probe;

import dev.keelson.agent.metrics.LabelledCounter;
import dev.keelson.agent.metrics.Timer;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.serving.metrics.Family;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Stream;

/** The results and durations of probes. A pod's series outlast restarts of its containers. Thread-safe. */
final class ProbeMetrics {
  private final LabelledCounter results = new LabelledCounter("prober_probe_total", "Probes of a container, by result.",
      "namespace", "pod", "pod_uid", "container", "probe_type", "result");
  private final Timer durations = new Timer("prober_probe_duration_seconds", "Duration of probes.",
      Timer.DEFAULT_BUCKETS, "namespace", "pod", "container", "probe_type");
  private final InstantSource clock;

  ProbeMetrics(InstantSource clock) {
    this.clock = clock;
  }

  /** Creates the series now, so that a probe that ends after {@link #forget} cannot bring them back. */
  ProbeHandler measured(Pod pod, String container, ProbeKind kind, ProbeHandler handler) {
    var namespace = pod.namespace();
    var name = pod.name();
    var counts = Stream.of("successful", "failed", "unknown")
        .map(result -> results.of(namespace, name, pod.uid(), container, kind.title(), result)).toList();
    var took = durations.of(namespace, name, container, kind.title());
    return () -> {
      var began = clock.instant();
      var result = handler.executeSafely();
      took.add(Duration.between(began, clock.instant()));
      counts.get(switch (result.verdict()) {
        case SUCCESS, WARNING -> 0;
        case FAILURE -> 1;
        case UNKNOWN -> 2;
      }).increment();
      return result;
    };
  }

  void forget(Pod pod) {
    results.remove(pod.namespace(), pod.name());
    durations.remove(pod.namespace(), pod.name());
  }

  List<Family> families() {
    return List.of(results.family(), durations.family());
  }
}
