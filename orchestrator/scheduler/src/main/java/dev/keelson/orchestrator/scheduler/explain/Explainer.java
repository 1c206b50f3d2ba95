package dev.keelson.orchestrator.scheduler.explain;

import dev.keelson.orchestrator.scheduler.explain.Explanation.Failure;
import dev.keelson.orchestrator.scheduler.explain.Explanation.Group;
import dev.keelson.orchestrator.scheduler.explain.Explanation.Matrix;
import dev.keelson.orchestrator.scheduler.explain.Explanation.Option;
import dev.keelson.orchestrator.scheduler.explain.Explanation.Reason;
import dev.keelson.orchestrator.scheduler.explain.Explanation.State;
import dev.keelson.orchestrator.scheduler.explain.Verdict.Objection;
import dev.keelson.orchestrator.scheduler.place.Feasibility;
import dev.keelson.orchestrator.scheduler.plugin.Profile;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.scheduler.snapshot.Snapshot;
import dev.keelson.orchestrator.status.Remedy;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Explains the results of a profile's filters for a pod in a snapshot. Pure functions. */
public final class Explainer {
  private static final int HEADLINE_PROBLEMS_MAX = 3;

  private Explainer() {}

  /** Explains in detail, for a user who may list nodes and the pods of all namespaces. */
  public static Explanation inFull(PodInfo pod, Snapshot snapshot, Profile profile) {
    if (snapshot.size() == 0) {
      return noNodes();
    }
    var verdicts = new Verdicts(pod, snapshot, profile.filters());
    if (verdicts.all().getFirst().objections().isEmpty()) {
      return fits(pod, snapshot, verdicts.matrix(), false);
    }
    var counts = count(verdicts.all().stream().flatMap(verdict -> verdict.objections().stream()));
    return blocked(pod, snapshot, counts, verdicts.options(), verdicts.matrix());
  }

  /** Explains for other users. As in FailedScheduling events, a node counts only for the first rejecting filter. */
  public static Explanation restricted(PodInfo pod, Snapshot snapshot, Profile profile) {
    if (snapshot.size() == 0) {
      return noNodes();
    }
    var feasibility = Feasibility.of(profile.filters(), pod, snapshot);
    var rejections = snapshot.nodes().stream()
        .flatMap(node -> feasibility.rejection(node, pod, snapshot.nominatedOn(node.name())).stream()).toList();
    if (rejections.size() < snapshot.size()) {
      return fits(pod, snapshot, Matrix.NONE, true);
    }
    var counts = count(rejections.stream().flatMap(rejection ->
        rejection.objection().reasons().stream().map(reason -> new Objection(rejection.by().getFirst(), reason))));
    var remedies = counts.keySet().stream().flatMap(objection -> describe(objection, pod, snapshot).stream())
        .map(Obstacle::remedy).distinct().toList();
    return blocked(pod, snapshot, counts, List.of(new Option("", remedies)), Matrix.NONE);
  }

  private static Explanation noNodes() {
    return Explanation.of(State.BLOCKED, "The cluster has no nodes", List.of("A pod needs a node to run on."),
        List.of(Remedy.of("Add a node with \"keelson join\".")));
  }

  private static Explanation fits(PodInfo pod, Snapshot snapshot, Matrix matrix, boolean restricted) {
    var provisioning = ClaimObstacles.provisioning(pod, snapshot.cluster());
    if (!provisioning.isEmpty()) {
      return new Explanation(State.WAITING, "A volume is being provisioned for this pod",
          List.of("The scheduler has chosen a node, and binds the pod when its claims are bound."), List.of(),
          List.of(new Option("", provisioning)), matrix, restricted);
    }
    return new Explanation(State.WAITING, "A node can run this pod", List.of("The pod is waiting for the scheduler's"
        + " next attempt, or for its volumes to be provisioned. If this lasts, check that a scheduler is running."),
        List.of(), List.of(), matrix, restricted);
  }

  /** The most frequent objections, in descending order. */
  private static Map<Objection, Integer> count(Stream<Objection> objections) {
    var counts = new LinkedHashMap<Objection, Integer>();
    objections.forEach(objection -> counts.merge(objection, 1, Integer::sum));
    var frequent = new LinkedHashMap<Objection, Integer>();
    // Ties are ordered by text, because the order of the nodes would reveal something about them.
    counts.entrySet().stream().sorted(Map.Entry.<Objection, Integer>comparingByValue(Comparator.reverseOrder())
        .thenComparing(count -> count.getKey().reason()))
        .limit(Limits.REASONS_MAX).forEach(count -> frequent.put(count.getKey(), count.getValue()));
    return frequent;
  }

  private static List<Obstacle> describe(Objection objection, PodInfo pod, Snapshot snapshot) {
    return ClaimObstacles.rejectsAllNodes(objection, pod, snapshot)
        ? ClaimObstacles.describe(objection, pod, snapshot.cluster()) : List.of(Reasons.describe(objection, pod));
  }

  private static Explanation blocked(PodInfo pod, Snapshot snapshot, Map<Objection, Integer> counts,
      List<Option> options, Matrix matrix) {
    var reasons = counts.entrySet().stream().map(count -> new Reason(
        describe(count.getKey(), pod, snapshot).getFirst().problem(), count.getKey().reason(), count.getValue()))
        .toList();
    var restricted = matrix.groups().isEmpty();
    var nominated = pod.placement().nominatedNode();
    if (!nominated.isEmpty()) {
      return new Explanation(State.WAITING, "Pods of lower priority are making room on " + nominated,
          List.of("The scheduler has preempted them. This pod is scheduled when they have terminated."), reasons,
          options, matrix, restricted);
    }
    var cause = phrase(reasons.stream().filter(reason -> reason.nodes() == snapshot.size()).map(Reason::problem));
    var rejected = snapshot.size() == 1 ? "The cluster's only node was rejected."
        : "All " + snapshot.size() + " nodes were rejected" + (cause.isEmpty() ? ", for different reasons." : ".");
    var closest = cause.isEmpty() && !restricted ? " " + closest(matrix.groups().getFirst()) : "";
    return new Explanation(State.BLOCKED, "No node can run this pod" + (cause.isEmpty() ? "" : ": " + cause),
        List.of(rejected + closest + " The scheduler tries again when something changes."), reasons, options, matrix,
        restricted);
  }

  private static String closest(Group group) {
    return "The closest fit is " + group.names().getFirst() + ": "
        + phrase(group.failures().stream().map(Failure::problem)) + ".";
  }

  private static String phrase(Stream<String> problems) {
    return problems.distinct().limit(HEADLINE_PROBLEMS_MAX).collect(Collectors.joining("; "));
  }
}
