package dev.keelson.orchestrator.scheduler.plugin.node;

import dev.keelson.orchestrator.scheduler.plugin.Change;
import dev.keelson.orchestrator.scheduler.plugin.Filter;
import dev.keelson.orchestrator.scheduler.plugin.FilterFailure;
import dev.keelson.orchestrator.scheduler.plugin.Preparation;
import dev.keelson.orchestrator.scheduler.plugin.Score;
import dev.keelson.orchestrator.scheduler.plugin.Scores;
import dev.keelson.orchestrator.scheduler.snapshot.NodeInfo;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.scheduler.snapshot.Snapshot;
import dev.keelson.orchestrator.scheduler.snapshot.node.NodeFacts;
import dev.keelson.orchestrator.scheduler.snapshot.node.Toleration;
import java.util.List;
import java.util.Optional;

/** Rejects nodes with taints that the pod does not tolerate, and prefers nodes without PreferNoSchedule taints. */
public final class TaintToleration implements Filter, Score {
  @Override
  public String name() {
    return "TaintToleration";
  }

  @Override
  public Preparation prepare(PodInfo pod, Snapshot snapshot) {
    return new Preparation.PerNode(node -> objection(pod, node.facts()));
  }

  private static Optional<FilterFailure> objection(PodInfo pod, NodeFacts node) {
    for (var taint : node.taints()) {
      if (!taint.isPreference() && !taint.isToleratedBy(pod.constraints().tolerations())) {
        return Optional.of(FilterFailure.unresolvable(
            "node(s) had untolerated taint {" + taint.key() + ": " + taint.value() + "}"));
      }
    }
    return Optional.empty();
  }

  @Override
  public boolean mayHelp(PodInfo pod, Change change) {
    return change.mayHelpNodeFilter(node -> objection(pod, node).isEmpty());
  }

  /** Prefers the nodes with the fewest untolerated PreferNoSchedule taints. */
  @Override
  public long[] of(PodInfo pod, List<NodeInfo> feasible, Snapshot snapshot) {
    var tolerations = pod.constraints().tolerations().stream().filter(Toleration::coversPreferNoSchedule).toList();
    return Scores.normalizeReversed(Scores.each(feasible, node -> untoleratedCount(node.facts(), tolerations)));
  }

  private static long untoleratedCount(NodeFacts node, List<Toleration> tolerations) {
    var count = 0;
    for (var taint : node.taints()) {
      count += taint.isPreference() && !taint.isToleratedBy(tolerations) ? 1 : 0;
    }
    return count;
  }
}
