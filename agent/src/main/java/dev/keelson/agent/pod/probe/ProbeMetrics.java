package dev.keelson.agent.pod.probe;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.metrics.Counts;
import dev.keelson.agent.metrics.Timer;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.serving.metrics.Family;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.Stream;

/** The results and durations of probes. A pod's series outlast restarts of its containers. Any thread. */
final class ProbeMetrics {
  private final Counts results = new Counts("prober_probe_total", "Probes of a container, by result.",
      "namespace", "pod", "pod_uid", "container", "probe_type", "result");
  private final Timer durations = new Timer("prober_probe_duration_seconds", "Duration of probes.", Timer.USUAL,
      "namespace", "pod", "container", "probe_type");
  private final InstantSource clock;

  ProbeMetrics(InstantSource clock) {
    this.clock = clock;
  }

  /** Creates the series now, so that a probe that ends after {@link #forget} cannot bring them back. */
  ProbeHandler measured(ObjectNode pod, String container, ProbeKind kind, ProbeHandler handler) {
    var namespace = Metadata.namespace(pod);
    var name = Metadata.name(pod);
    var counts = Stream.of("successful", "failed", "unknown")
        .map(result -> results.of(namespace, name, Metadata.uid(pod), container, kind.title(), result)).toList();
    var took = durations.of(namespace, name, container, kind.title());
    return () -> {
      var began = clock.instant();
      var result = ask(handler);
      took.add(Duration.between(began, clock.instant()));
      counts.get(switch (result.verdict()) {
        case WELL, DOUBTFUL -> 0;
        case ILL -> 1;
        case UNKNOWN -> 2;
      }).increment();
      return result;
    };
  }

  private static ProbeResult ask(ProbeHandler handler) throws InterruptedException {
    try {
      return handler.ask();
    } catch (RuntimeException broken) {
      return new ProbeResult(ProbeResult.Verdict.UNKNOWN, broken.toString());
    }
  }

  void forget(ObjectNode pod) {
    results.remove(Metadata.namespace(pod), Metadata.name(pod));
    durations.remove(Metadata.namespace(pod), Metadata.name(pod));
  }

  List<Family> families() {
    return List.of(results.family(), durations.family());
  }
}
