package dev.keelson.orchestrator.scheduler.plugin.node;

import dev.keelson.orchestrator.scheduler.plugin.Change;
import dev.keelson.orchestrator.scheduler.plugin.Check;
import dev.keelson.orchestrator.scheduler.plugin.Filter;
import dev.keelson.orchestrator.scheduler.plugin.FilterFailure;
import dev.keelson.orchestrator.scheduler.plugin.Preparation;
import dev.keelson.orchestrator.scheduler.plugin.Score;
import dev.keelson.orchestrator.scheduler.plugin.Scores;
import dev.keelson.orchestrator.scheduler.snapshot.NodeInfo;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.scheduler.snapshot.Snapshot;
import dev.keelson.orchestrator.scheduler.snapshot.node.NodeAffinityTerms;
import dev.keelson.orchestrator.scheduler.snapshot.node.NodeFacts;
import dev.keelson.orchestrator.scheduler.snapshot.node.NodeTerm;
import dev.keelson.orchestrator.scheduler.snapshot.node.Weighted;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Checks and scores nodes by a pod's nodeSelector and nodeAffinity, and those of the profile. */
public final class NodeAffinity implements Filter, Score {
  private static final Optional<FilterFailure> MISMATCH =
      Optional.of(FilterFailure.unresolvable("node(s) didn't match Pod's node affinity/selector"));
  private static final Optional<FilterFailure> PROFILE_MISMATCH =
      Optional.of(FilterFailure.unresolvable("node(s) didn't match scheduler-enforced node affinity"));

  private final NodeAffinityTerms added;

  /** {@code added} applies to every pod of the profile, besides the pod's own constraints. */
  public NodeAffinity(NodeAffinityTerms added) {
    this.added = added;
  }

  @Override
  public String name() {
    return "NodeAffinity";
  }

  @Override
  public Preparation prepare(PodInfo pod, Snapshot snapshot) {
    var constraints = pod.constraints().nodes();
    if (constraints.requiresNothing() && added.requiresNothing()) {
      return new Preparation.Skip();
    }
    Check check = node -> objection(constraints, node.facts());
    return names(constraints).<Preparation>map(names -> new Preparation.OnlyNodes(names, check))
        .orElseGet(() -> new Preparation.PerNode(check));
  }

  private Optional<FilterFailure> objection(NodeAffinityTerms constraints, NodeFacts node) {
    if (!added.allow(node)) {
      return PROFILE_MISMATCH;
    }
    return constraints.allow(node) ? Optional.empty() : MISMATCH;
  }

  /** Returns the node names that the affinity requires, as for DaemonSet pods. Other nodes need no check. */
  private static Optional<Set<String>> names(NodeAffinityTerms constraints) {
    if (constraints.required().isEmpty()) {
      return Optional.empty();
    }
    var all = new HashSet<String>();
    for (var term : constraints.required().get()) {
      var names = term.names();
      if (names.isEmpty()) {
        return Optional.empty();
      }
      all.addAll(names.get());
    }
    return all.isEmpty() ? Optional.empty() : Optional.of(all);
  }

  @Override
  public boolean mayHelp(PodInfo pod, Change change) {
    return change.mayHelpNodeFilter(node -> objection(pod.constraints().nodes(), node).isEmpty());
  }

  /** Scores each node by the total weight of the preferred terms that it matches. */
  @Override
  public long[] of(PodInfo pod, List<NodeInfo> feasible, Snapshot snapshot) {
    var preferred = pod.constraints().nodes().preferred();
    if (preferred.isEmpty() && added.preferred().isEmpty()) {
      return Scores.skip();
    }
    return Scores.normalize(Scores.each(feasible,
        node -> weight(preferred, node.facts()) + weight(added.preferred(), node.facts())));
  }

  private static long weight(List<Weighted<NodeTerm>> preferred, NodeFacts node) {
    var sum = 0L;
    for (var each : preferred) {
      sum += each.term().matches(node) ? each.weight() : 0;
    }
    return sum;
  }
}
