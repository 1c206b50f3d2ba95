package dev.keelson.orchestrator.scheduler.place;

import dev.keelson.orchestrator.scheduler.plugin.Profile;
import dev.keelson.orchestrator.scheduler.snapshot.NodeInfo;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.scheduler.snapshot.Snapshot;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;

/** Chooses a node for a pod: filters the nodes, scores the remaining ones, and takes the best. */
public final class Scheduler {
  private Scheduler() {}

  /** Returns the pod's node in this snapshot. A pure function. */
  public static Placement place(PodInfo pod, Snapshot snapshot, Profile profile, RandomChoice randomChoice) {
    var feasibility = Feasibility.of(profile.filters(), pod, snapshot);
    if (snapshot.size() == 0 || feasibility.refusal().isPresent()) {
      return new Placement.Nowhere(
          new Diagnosis(snapshot.size(), feasibility.refusal(), new LinkedHashMap<>()));
    }
    var nominated = nominated(pod, snapshot, feasibility);
    if (nominated.isPresent()) {
      // Preemption made room for the pod on this node.
      return new Placement.On(nominated.get(), 0, 0);
    }
    var rejections = new LinkedHashMap<String, Rejection>();
    var feasible = search(pod, snapshot, profile, randomChoice, feasibility, rejections);
    if (feasible.isEmpty()) {
      return new Placement.Nowhere(new Diagnosis(snapshot.size(), Optional.empty(), rejections));
    }
    var examined = feasible.size() + rejections.size();
    return feasible.size() == 1
        ? new Placement.On(feasible.getFirst(), 0, examined)
        : best(feasible, totals(pod, feasible, snapshot, profile), examined, randomChoice);
  }

  private static Optional<NodeInfo> nominated(PodInfo pod, Snapshot snapshot, Feasibility feasibility) {
    var name = pod.placement().nominatedNode();
    return name.isEmpty() ? Optional.empty() : snapshot.node(name)
        .filter(node -> feasibility.rejection(node, pod, snapshot.nominatedOn(name)).isEmpty());
  }

  private static List<NodeInfo> search(PodInfo pod, Snapshot snapshot, Profile profile, RandomChoice randomChoice,
      Feasibility feasibility, SequencedMap<String, Rejection> rejections) {
    var nodes = snapshot.nodes();
    var enough = SearchWidth.of(nodes.size(), profile.nodesPercent());
    var feasible = new ArrayList<NodeInfo>(enough);
    for (var i = 0; i < nodes.size() && feasible.size() < enough; i++) {
      var node = nodes.get((randomChoice.start() + i) % nodes.size());
      var nominated = snapshot.nominated().isEmpty() ? List.<PodInfo>of() : snapshot.nominatedOn(node.name());
      var rejection = nominated.isEmpty()
          ? feasibility.rejection(node) : feasibility.rejection(node, pod, nominated);
      if (rejection.isPresent()) {
        rejections.put(node.name(), rejection.get());
      } else {
        feasible.add(node);
      }
    }
    return feasible;
  }

  private static long[] totals(PodInfo pod, List<NodeInfo> feasible, Snapshot snapshot, Profile profile) {
    var totals = new long[feasible.size()];
    for (var weighted : profile.scores()) {
      var scores = weighted.score().of(pod, feasible, snapshot);
      for (var i = 0; i < scores.length; i++) {
        totals[i] += scores[i] * weighted.weight();
      }
    }
    return totals;
  }

  /** Chooses randomly among nodes with the same score. */
  private static Placement best(List<NodeInfo> feasible, long[] totals, int examined, RandomChoice randomChoice) {
    var best = 0;
    var ties = 1;
    for (var i = 1; i < totals.length; i++) {
      if (totals[i] > totals[best]) {
        best = i;
        ties = 1;
      } else if (totals[i] == totals[best]) {
        ties++;
        best = randomChoice.random().nextInt(ties) == 0 ? i : best;
      }
    }
    return new Placement.On(feasible.get(best), totals[best], examined);
  }
}
