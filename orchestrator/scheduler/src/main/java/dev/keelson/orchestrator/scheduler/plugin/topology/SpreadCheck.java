package dev.keelson.orchestrator.scheduler.plugin.topology;

import dev.keelson.orchestrator.scheduler.plugin.Check;
import dev.keelson.orchestrator.scheduler.plugin.FilterFailure;
import dev.keelson.orchestrator.scheduler.snapshot.NodeInfo;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.scheduler.snapshot.Snapshot;
import dev.keelson.orchestrator.scheduler.snapshot.SpreadRule;
import dev.keelson.orchestrator.scheduler.snapshot.node.NodeFacts;
import java.util.List;
import java.util.Optional;

/** Rejects nodes where one more pod would exceed the maximum skew. */
record SpreadCheck(PodInfo pod, List<DomainCounts> domains) implements Check {
  private static final String UNEVEN = "node(s) didn't match pod topology spread constraints";
  private static final Optional<FilterFailure> SKEW_EXCEEDED = Optional.of(FilterFailure.resolvable(UNEVEN));
  private static final Optional<FilterFailure> NO_LABEL =
      Optional.of(FilterFailure.unresolvable(UNEVEN + " (missing required label)"));

  static SpreadCheck of(PodInfo pod, List<SpreadRule> rules, Snapshot snapshot) {
    var check = new SpreadCheck(pod, rules.stream().map(rule -> DomainCounts.none(rule, pod)).toList());
    for (var node : snapshot.nodes()) {
      check.add(node, 1);
    }
    return check;
  }

  @Override
  public SpreadCheck afterPodChange(NodeInfo before, NodeInfo after) {
    var check = new SpreadCheck(pod, domains.stream().map(DomainCounts::copy).toList());
    check.add(before, -1);
    check.add(after, 1);
    return check;
  }

  private void add(NodeInfo node, int sign) {
    if (hasAllKeys(node.facts())) {
      domains.forEach(each -> each.add(node, sign));
    }
  }

  private boolean hasAllKeys(NodeFacts node) {
    return domains.stream().allMatch(each -> node.labels().containsKey(each.rule().topologyKey()));
  }

  @Override
  public Optional<FilterFailure> findFailure(NodeInfo node) {
    for (var each : domains) {
      var domain = node.facts().labels().get(each.rule().topologyKey());
      if (domain == null) {
        return NO_LABEL;
      }
      if (each.wouldExceedSkew(domain)) {
        return SKEW_EXCEEDED;
      }
    }
    return Optional.empty();
  }

  @Override
  public Optional<String> detail(NodeInfo node) {
    for (var each : domains) {
      var domain = node.facts().labels().get(each.rule().topologyKey());
      if (domain == null) {
        return Optional.of("The node has no label " + each.rule().topologyKey());
      }
      if (each.wouldExceedSkew(domain)) {
        return Optional.of(each.describe(domain));
      }
    }
    return Optional.empty();
  }
}
