package dev.keelson.agent.program;

import dev.keelson.orchestrator.metrics.BuildInfo;
import dev.keelson.orchestrator.metrics.ClientMetrics;
import dev.keelson.serving.metrics.Family;
import dev.keelson.serving.metrics.ProcessMetrics;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** Collects the metrics of the agent's parts as they start. Thread-safe. */
final class AgentMetrics {
  private final ClientMetrics requests = new ClientMetrics();
  private final List<Supplier<List<Family>>> parts = new CopyOnWriteArrayList<>();

  ClientMetrics requests() {
    return requests;
  }

  void add(Supplier<List<Family>> part) {
    parts.add(part);
  }

  List<Family> all() {
    return withProcess(parts.stream().flatMap(part -> part.get().stream()).toList());
  }

  /** Adds the metrics that every Kubernetes program has. */
  List<Family> withProcess(List<Family> families) {
    return Stream.of(families, new ProcessMetrics().families(), requests.families(), List.of(BuildInfo.family()))
        .flatMap(List::stream).toList();
  }
}
