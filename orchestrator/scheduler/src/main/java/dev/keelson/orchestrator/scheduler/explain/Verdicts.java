package dev.keelson.orchestrator.scheduler.explain;

import dev.keelson.orchestrator.scheduler.explain.Explanation.Failure;
import dev.keelson.orchestrator.scheduler.explain.Explanation.Group;
import dev.keelson.orchestrator.scheduler.explain.Explanation.Matrix;
import dev.keelson.orchestrator.scheduler.explain.Explanation.Option;
import dev.keelson.orchestrator.scheduler.explain.Verdict.Objection;
import dev.keelson.orchestrator.scheduler.place.Feasibility;
import dev.keelson.orchestrator.scheduler.plugin.Filter;
import dev.keelson.orchestrator.scheduler.plugin.device.DynamicResources;
import dev.keelson.orchestrator.scheduler.snapshot.NodeInfo;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.scheduler.snapshot.Snapshot;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/** Runs every filter on every node, without stopping at the first objection. One request's thread uses an instance. */
final class Verdicts {
  private final PodInfo pod;
  private final Snapshot snapshot;
  private final Map<Filter, Feasibility> filters = new LinkedHashMap<>();
  /** The nodes that are closest to fitting come first. */
  private final List<Verdict> all;

  Verdicts(PodInfo pod, Snapshot snapshot, List<Filter> profile) {
    this.pod = pod;
    this.snapshot = snapshot;
    profile.forEach(filter -> filters.put(filter, Feasibility.of(List.of(filter), pod, snapshot)));
    all = snapshot.nodes().stream().map(this::runFilters).sorted(Comparator
        .comparingInt((Verdict verdict) -> verdict.objections().size())
        .thenComparingDouble(verdict -> new NodeObstacles(pod, verdict.node()).shortfall(verdict.objections()))
        .thenComparing(verdict -> verdict.node().name())).toList();
  }

  private Verdict runFilters(NodeInfo node) {
    var nominated = snapshot.nominatedOn(node.name());
    var objections = new ArrayList<Objection>();
    filters.forEach((filter, feasibility) -> feasibility.rejection(node, pod, nominated).ifPresent(rejection ->
        rejection.objection().reasons().forEach(reason -> objections.add(new Objection(filter, reason)))));
    return new Verdict(Feasibility.withNominated(node, pod, nominated), objections);
  }

  List<Verdict> all() {
    return all;
  }

  Matrix matrix() {
    var alike = new LinkedHashMap<Object, List<Verdict>>();
    for (var verdict : all) {
      var key = all.size() <= Limits.UNGROUPED_MAX ? verdict.node().name() : verdict.objections();
      alike.computeIfAbsent(key, _ -> new ArrayList<>()).add(verdict);
    }
    var groups = alike.values().stream().limit(Limits.GROUPS_MAX).map(this::group).toList();
    return new Matrix(filters.keySet().stream().map(Filter::name).toList(), groups,
        all.size() - groups.stream().mapToInt(Group::nodes).sum());
  }

  private Group group(List<Verdict> alike) {
    var first = alike.getFirst();
    var failures = first.objections().stream().limit(Limits.REASONS_MAX).flatMap(objection -> describe(first, objection)
        .stream().map(obstacle -> new Failure(objection.filter().name(), obstacle.problem(), obstacle.detail())));
    return new Group(alike.size(), alike.stream().limit(Limits.NAMES_MAX).map(each -> each.node().name()).toList(),
        failures.toList());
  }

  /** Returns the remedies for the closest node of each of the first few distinct verdicts. */
  List<Option> options() {
    var seen = new HashSet<List<Objection>>();
    return all.stream().filter(verdict -> seen.add(verdict.objections())).limit(Limits.OPTIONS_MAX)
        .map(verdict -> new Option(nodeConcerned(verdict), verdict.objections().stream().limit(Limits.REASONS_MAX)
            .flatMap(objection -> describe(verdict, objection).stream()).map(Obstacle::remedy).distinct().toList()))
        .toList();
  }

  /** Returns the node's name; empty if the objections apply to every node, such as a claim that is not ready. */
  private String nodeConcerned(Verdict verdict) {
    return verdict.objections().stream()
        .allMatch(objection -> Objects.requireNonNull(filters.get(objection.filter())).refusal().isPresent())
        ? "" : verdict.node().name();
  }

  private List<Obstacle> describe(Verdict verdict, Objection objection) {
    var feasibility = Objects.requireNonNull(filters.get(objection.filter()));
    if (feasibility.refusal().isPresent() && !(objection.filter() instanceof DynamicResources)) {
      return ClaimObstacles.describe(objection, pod, snapshot.cluster());
    }
    var node = verdict.node();
    var detail = feasibility.afterPodChange(snapshot.node(node.name()).orElseThrow(), node).detail(node);
    return new NodeObstacles(pod, node).describe(objection, detail);
  }
}
