package dev.keelson.orchestrator.scheduler.preempt;

import dev.keelson.orchestrator.scheduler.place.Diagnosis;
import dev.keelson.orchestrator.scheduler.place.Feasibility;
import dev.keelson.orchestrator.scheduler.place.RandomChoice;
import dev.keelson.orchestrator.scheduler.plugin.FilterFailure;
import dev.keelson.orchestrator.scheduler.plugin.Profile;
import dev.keelson.orchestrator.scheduler.snapshot.NodeInfo;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.scheduler.snapshot.Snapshot;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Chooses the pods to evict for a pod that fits on no node. */
public final class Preemption {
  /** The search stops after this percentage of the nodes, but at least TRIED_MIN candidates (kube-scheduler). */
  private static final int TRIED_PERCENT = 10;
  private static final int TRIED_MIN = 100;

  private static final FilterFailure NO_HELP = FilterFailure.unresolvable("Preemption is not helpful for scheduling");

  private Preemption() {}

  /** Plans a preemption, without side effects. */
  public static PreemptionPlan plan(PodInfo pod, Snapshot snapshot, Profile profile, Diagnosis diagnosis,
      List<DisruptionBudget> budgets, RandomChoice randomChoice) {
    if (!pod.placement().preempts()) {
      return new PreemptionPlan.NoEviction("not eligible due to preemptionPolicy=Never.", false);
    }
    if (isPreemptionInProgress(pod, snapshot, diagnosis)) {
      return new PreemptionPlan.NoEviction("not eligible due to a terminating pod on the nominated node.", true);
    }
    var resolvable = snapshot.nodes().stream().filter(node -> isResolvable(node, diagnosis)).toList();
    var victims = new Victims(pod, snapshot, Feasibility.of(profile.filters(), pod, snapshot), budgets);
    var candidates = new ArrayList<Candidate>();
    var objections = new ArrayList<>(Collections.nCopies(snapshot.size() - resolvable.size(), NO_HELP));
    search(resolvable, victims, randomChoice, candidates, objections);
    return candidates.stream().min(Candidate.LEAST_HARM_FIRST)
        .<PreemptionPlan>map(best -> evict(pod, best, snapshot))
        .orElseGet(() -> noCandidate(snapshot, objections));
  }

  private static PreemptionPlan noCandidate(Snapshot snapshot, List<FilterFailure> objections) {
    return new PreemptionPlan.NoEviction(
        "0/" + snapshot.size() + " nodes are available: " + Diagnosis.histogram(objections) + ".", false);
  }

  private static boolean isResolvable(NodeInfo node, Diagnosis diagnosis) {
    var rejection = diagnosis.byNode().get(node.name());
    return rejection != null && !rejection.objection().unresolvable();
  }

  /**
   * Whether earlier victims are still terminating, or their volumes are being detached. Pods that are deleted for other
   * reasons do not count, because they may never terminate.
   */
  private static boolean isPreemptionInProgress(PodInfo pod, Snapshot snapshot, Diagnosis diagnosis) {
    var rejection = diagnosis.byNode().get(pod.placement().nominatedNode());
    if (rejection != null && rejection.objection().temporary()) {
      return true;
    }
    var node = snapshot.node(pod.placement().nominatedNode());
    return node.isPresent() && isResolvable(node.get(), diagnosis) && node.get().pods().stream()
        .anyMatch(other -> other.placement().preempted() && other.priority() < pod.priority());
  }

  private static void search(List<NodeInfo> resolvable, Victims victims, RandomChoice randomChoice,
      List<Candidate> candidates, List<FilterFailure> objections) {
    var enough = Math.max(resolvable.size() * TRIED_PERCENT / 100, TRIED_MIN);
    var start = resolvable.isEmpty() ? 0 : randomChoice.random().nextInt(resolvable.size());
    var foundNonViolating = false;
    for (var i = 0; i < resolvable.size() && !(foundNonViolating && candidates.size() >= enough); i++) {
      switch (victims.selectOn(resolvable.get((start + i) % resolvable.size()))) {
        case Victims.Finding.Possible(var candidate) -> {
          candidates.add(candidate);
          foundNonViolating |= candidate.violations() == 0;
        }
        case Victims.Finding.Impossible(var why) -> objections.add(why);
      }
    }
  }

  private static PreemptionPlan evict(PodInfo pod, Candidate best, Snapshot snapshot) {
    var node = best.node().name();
    return new PreemptionPlan.Evict(node, best.victims(),
        snapshot.nominatedOn(node).stream().filter(other -> other.priority() < pod.priority()).toList());
  }
}
