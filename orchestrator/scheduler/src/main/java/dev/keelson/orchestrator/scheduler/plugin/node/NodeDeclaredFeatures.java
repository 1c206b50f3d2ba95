package dev.keelson.orchestrator.scheduler.plugin.node;

import dev.keelson.orchestrator.scheduler.plugin.Change;
import dev.keelson.orchestrator.scheduler.plugin.Filter;
import dev.keelson.orchestrator.scheduler.plugin.FilterFailure;
import dev.keelson.orchestrator.scheduler.plugin.Preparation;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.scheduler.snapshot.Snapshot;
import dev.keelson.orchestrator.scheduler.snapshot.node.NodeFacts;
import java.util.Optional;

/** Rejects nodes whose agent would ignore a field of the pod. */
public final class NodeDeclaredFeatures implements Filter {
  @Override
  public String name() {
    return "NodeDeclaredFeatures";
  }

  @Override
  public Preparation prepare(PodInfo pod, Snapshot snapshot) {
    return pod.demand().features().isEmpty()
        ? new Preparation.Skip()
        : new Preparation.PerNode(node -> objection(pod, node.facts()));
  }

  @Override
  public boolean mayHelp(PodInfo pod, Change change) {
    return (change instanceof Change.NodeAdded(var node) && objection(pod, node).isEmpty())
        || (change instanceof Change.NodeChanged(var before, var after)
            && objection(pod, before).isPresent() && objection(pod, after).isEmpty());
  }

  private static Optional<FilterFailure> objection(PodInfo pod, NodeFacts node) {
    var missing = pod.demand().features().stream().filter(node.lackedFeatures()::contains).toList();
    return missing.isEmpty() ? Optional.empty() : Optional.of(FilterFailure.unresolvable(
        "node(s) didn't match Pod's required features (" + String.join(", ", missing) + ")"));
  }
}
