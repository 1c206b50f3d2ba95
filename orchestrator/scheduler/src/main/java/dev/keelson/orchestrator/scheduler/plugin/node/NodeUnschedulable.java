package dev.keelson.orchestrator.scheduler.plugin.node;

import dev.keelson.orchestrator.scheduler.plugin.Change;
import dev.keelson.orchestrator.scheduler.plugin.Filter;
import dev.keelson.orchestrator.scheduler.plugin.FilterFailure;
import dev.keelson.orchestrator.scheduler.plugin.Preparation;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.scheduler.snapshot.Snapshot;
import dev.keelson.orchestrator.scheduler.snapshot.node.Taint;
import dev.keelson.orchestrator.types.core.v1.TaintEffect;
import java.util.Optional;

/** Rejects cordoned nodes unless the pod tolerates that. */
public final class NodeUnschedulable implements Filter {
  private static final Taint CORDON =
      new Taint("node.kubernetes.io/unschedulable", "", TaintEffect.NO_SCHEDULE);
  private static final Optional<FilterFailure> CORDONED
      = Optional.of(FilterFailure.unresolvable("node(s) were unschedulable"));

  @Override
  public String name() {
    return "NodeUnschedulable";
  }

  @Override
  public Preparation prepare(PodInfo pod, Snapshot snapshot) {
    return CORDON.isToleratedBy(pod.constraints().tolerations())
        ? new Preparation.Skip()
        : new Preparation.PerNode(node -> node.facts().unschedulable() ? CORDONED : Optional.empty());
  }

  @Override
  public boolean mayHelp(PodInfo pod, Change change) {
    return change.mayHelpNodeFilter(node -> !node.unschedulable());
  }
}
