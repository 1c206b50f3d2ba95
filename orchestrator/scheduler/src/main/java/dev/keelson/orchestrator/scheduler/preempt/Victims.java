package dev.keelson.orchestrator.scheduler.preempt;

import dev.keelson.orchestrator.scheduler.place.Feasibility;
import dev.keelson.orchestrator.scheduler.plugin.FilterFailure;
import dev.keelson.orchestrator.scheduler.snapshot.NodeInfo;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.scheduler.snapshot.Snapshot;
import java.util.ArrayList;
import java.util.List;

/** Finds the pods that would have to be evicted from one node. */
final class Victims {
  private static final FilterFailure NONE_FOUND =
      FilterFailure.unresolvable("No preemption victims found for incoming pod");

  private final PodInfo pod;
  private final Snapshot snapshot;
  private final Feasibility feasibility;
  private final List<DisruptionBudget> budgets;

  Victims(PodInfo pod, Snapshot snapshot, Feasibility feasibility, List<DisruptionBudget> budgets) {
    this.pod = pod;
    this.snapshot = snapshot;
    this.feasibility = feasibility;
    this.budgets = budgets;
  }

  /** Whether preemption can make room on a node. */
  sealed interface Finding {
    record Possible(Candidate candidate) implements Finding {}

    record Impossible(FilterFailure why) implements Finding {}
  }

  /**
   * Removes all pods of lower priority. If the pod then fits, adds back as many as possible: first those that a budget
   * protects, and the more important first.
   */
  Finding selectOn(NodeInfo node) {
    var lowerPriority = node.pods().stream().filter(other -> other.priority() < pod.priority())
        .sorted(Candidate.MOST_IMPORTANT_FIRST).toList();
    if (lowerPriority.isEmpty()) {
      return new Finding.Impossible(NONE_FOUND);
    }
    var kept = node;
    for (var other : lowerPriority) {
      kept = kept.minus(other);
    }
    var rejection = feasibility.afterPodChange(node, kept).rejection(kept, pod, snapshot.nominatedOn(node.name()));
    if (rejection.isPresent()) {
      return new Finding.Impossible(rejection.get().objection());
    }
    var violating = violating(lowerPriority);
    var victims = new ArrayList<PodInfo>();
    kept = reprieve(node, kept, violating, victims);
    var violations = victims.size();
    reprieve(node, kept, lowerPriority.stream().filter(other -> !violating.contains(other)).toList(), victims);
    return new Finding.Possible(new Candidate(node, List.copyOf(victims), violations));
  }

  /** Adds pods back as long as the preemptor still fits, and returns the node. The others become victims. */
  private NodeInfo reprieve(NodeInfo node, NodeInfo without, List<PodInfo> removed, List<PodInfo> victims) {
    var kept = without;
    for (var other : removed) {
      var more = kept.plus(other);
      var fits = feasibility.afterPodChange(node, more).rejection(more, pod, snapshot.nominatedOn(node.name()))
          .isEmpty();
      if (fits) {
        kept = more;
      } else {
        victims.add(other);
      }
    }
    return kept;
  }

  /** Returns the pods whose eviction would exceed a budget if all were evicted in this order. */
  private List<PodInfo> violating(List<PodInfo> pods) {
    var left = budgets.stream().mapToInt(DisruptionBudget::allowed).toArray();
    var violating = new ArrayList<PodInfo>();
    for (var other : pods) {
      var violates = false;
      for (var i = 0; i < left.length; i++) {
        if (budgets.get(i).covers(other)) {
          violates |= --left[i] < 0;
        }
      }
      if (violates) {
        violating.add(other);
      }
    }
    return violating;
  }
}
