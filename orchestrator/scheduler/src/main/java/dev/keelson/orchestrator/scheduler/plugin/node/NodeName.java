package dev.keelson.orchestrator.scheduler.plugin.node;

import dev.keelson.orchestrator.scheduler.plugin.Change;
import dev.keelson.orchestrator.scheduler.plugin.Filter;
import dev.keelson.orchestrator.scheduler.plugin.FilterFailure;
import dev.keelson.orchestrator.scheduler.plugin.Preparation;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.scheduler.snapshot.Snapshot;
import java.util.Optional;

/** Accepts only the node that a pod names. */
public final class NodeName implements Filter {
  private static final Optional<FilterFailure> MISMATCH =
      Optional.of(FilterFailure.unresolvable("node(s) didn't match the requested node name"));

  @Override
  public String name() {
    return "NodeName";
  }

  @Override
  public Preparation prepare(PodInfo pod, Snapshot snapshot) {
    var wanted = pod.placement().node();
    return wanted.isEmpty()
        ? new Preparation.Skip()
        : new Preparation.PerNode(node -> node.name().equals(wanted) ? Optional.empty() : MISMATCH);
  }

  @Override
  public boolean mayHelp(PodInfo pod, Change change) {
    return change instanceof Change.NodeAdded(var node) && node.name().equals(pod.placement().node());
  }
}
