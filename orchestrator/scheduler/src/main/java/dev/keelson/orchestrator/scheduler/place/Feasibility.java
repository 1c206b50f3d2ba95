package dev.keelson.orchestrator.scheduler.place;

import dev.keelson.orchestrator.scheduler.plugin.Check;
import dev.keelson.orchestrator.scheduler.plugin.Filter;
import dev.keelson.orchestrator.scheduler.plugin.FilterFailure;
import dev.keelson.orchestrator.scheduler.plugin.Preparation;
import dev.keelson.orchestrator.scheduler.snapshot.NodeInfo;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.scheduler.snapshot.Snapshot;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The prepared filters for one pod, ready to be applied to nodes.
 *
 * @param refusal a rejection that applies to all nodes
 * @param only the candidate nodes; empty if all nodes are candidates
 */
public record Feasibility(
    List<FilterCheck> checks, Optional<Rejection> refusal, Optional<Set<String>> only, Rejection outside) {
  private record FilterCheck(Filter filter, Check check) {}

  public static Feasibility of(List<Filter> filters, PodInfo pod, Snapshot snapshot) {
    var checks = new ArrayList<FilterCheck>();
    var narrowing = new ArrayList<Filter>();
    var only = Optional.<Set<String>>empty();
    for (var filter : filters) {
      switch (filter.prepare(pod, snapshot)) {
        case Preparation.Skip _ -> { }
        case Preparation.PerNode(var check) -> checks.add(new FilterCheck(filter, check));
        case Preparation.OnlyNodes(var nodes, var check) -> {
          checks.add(new FilterCheck(filter, check));
          narrowing.add(filter);
          only = Optional.of(intersection(only, nodes));
        }
        case Preparation.Refuse(var reason) -> {
          var refusal = new Rejection(List.of(filter), FilterFailure.unresolvable(reason));
          return new Feasibility(List.of(), Optional.of(refusal), Optional.empty(), refusal);
        }
      }
    }
    return new Feasibility(checks, Optional.empty(), only, outside(narrowing));
  }

  private static Set<String> intersection(Optional<Set<String>> some, Set<String> others) {
    var intersection = new HashSet<>(others);
    some.ifPresent(intersection::retainAll);
    return intersection;
  }

  private static Rejection outside(List<Filter> narrowing) {
    var names = narrowing.stream().map(Filter::name).sorted().collect(Collectors.joining(" "));
    return new Rejection(narrowing, FilterFailure.unresolvable("node(s) didn't satisfy plugin(s) [" + names + "]"));
  }

  /** Returns the first filter's rejection of the node, if any. */
  public Optional<Rejection> rejection(NodeInfo node) {
    if (refusal.isPresent()) {
      return refusal;
    }
    if (only.isPresent() && !only.get().contains(node.name())) {
      return Optional.of(outside);
    }
    for (var each : checks) {
      var objection = each.check().findFailure(node);
      if (objection.isPresent()) {
        return Optional.of(new Rejection(List.of(each.filter()), objection.get()));
      }
    }
    return Optional.empty();
  }

  /** Returns the filters adjusted for a change in one node's pods. */
  public Feasibility afterPodChange(NodeInfo before, NodeInfo after) {
    return new Feasibility(checks.stream()
        .map(each -> new FilterCheck(each.filter(), each.check().afterPodChange(before, after))).toList(),
        refusal, only, outside);
  }

  /** Checks a node both with and without its nominated pods, because they may never arrive. */
  public Optional<Rejection> rejection(NodeInfo node, PodInfo pod, List<PodInfo> nominated) {
    var full = withNominated(node, pod, nominated);
    if (full.pods().size() > node.pods().size()) {
      var rejection = afterPodChange(node, full).rejection(full);
      if (rejection.isPresent()) {
        return rejection;
      }
    }
    return rejection(node);
  }

  /** Returns the node with its nominated pods of equal or higher priority added. */
  public static NodeInfo withNominated(NodeInfo node, PodInfo pod, List<PodInfo> nominated) {
    var full = node;
    for (var other : nominated) {
      if (other.priority() >= pod.priority() && !other.uid().equals(pod.uid())) {
        full = full.plus(other.on(node.name()));
      }
    }
    return full;
  }

  /** The first {@link Check#detail} for the node. */
  public Optional<String> detail(NodeInfo node) {
    return checks.stream().flatMap(each -> each.check().detail(node).stream()).findFirst();
  }
}
