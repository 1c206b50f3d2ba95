package dev.keelson.orchestrator.scheduler.plugin.topology;

import dev.keelson.orchestrator.scheduler.plugin.Check;
import dev.keelson.orchestrator.scheduler.plugin.FilterFailure;
import dev.keelson.orchestrator.scheduler.snapshot.NodeInfo;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.scheduler.snapshot.PodTerm;
import dev.keelson.orchestrator.scheduler.snapshot.Snapshot;
import java.util.Optional;

/**
 * Checks nodes against required pod affinity and anti-affinity, from counts per topology domain.
 *
 * @param wanted the pods that match all of the pod's affinity terms
 * @param unwanted the pods that match one of its anti-affinity terms
 * @param averse the pods whose anti-affinity terms match the pod
 */
record AffinityCheck(PodInfo pod, TermMatches matches, TopologyCounts wanted, TopologyCounts unwanted,
    TopologyCounts averse) implements Check {
  private static final Optional<FilterFailure> AFFINITY_MISMATCH =
      Optional.of(FilterFailure.unresolvable("node(s) didn't match pod affinity rules"));
  private static final Optional<FilterFailure> ANTI_AFFINITY_MISMATCH =
      Optional.of(FilterFailure.resolvable("node(s) didn't match pod anti-affinity rules"));
  private static final Optional<FilterFailure> EXISTING_ANTI_AFFINITY =
      Optional.of(FilterFailure.resolvable("node(s) didn't satisfy existing pods anti-affinity rules"));

  static AffinityCheck of(PodInfo pod, Snapshot snapshot) {
    var check = new AffinityCheck(pod, new TermMatches(snapshot.cluster()), new TopologyCounts(),
        new TopologyCounts(), new TopologyCounts());
    var terms = pod.constraints().pods();
    var hasRequiredTerms = !terms.required().isEmpty() || !terms.forbidden().isEmpty();
    for (var node : snapshot.nodes()) {
      for (var other : hasRequiredTerms ? node.pods() : node.affinityPods()) {
        check.count(node, other, 1);
      }
    }
    return check;
  }

  @Override
  public AffinityCheck afterPodChange(NodeInfo before, NodeInfo after) {
    var check = new AffinityCheck(pod, matches, wanted.copy(), unwanted.copy(), averse.copy());
    before.pods().forEach(other -> check.count(before, other, -1));
    after.pods().forEach(other -> check.count(after, other, 1));
    return check;
  }

  private void count(NodeInfo node, PodInfo other, int amount) {
    var own = pod.constraints().pods();
    if (!own.required().isEmpty() && own.required().stream().allMatch(term -> matches.of(term, other))) {
      own.required().forEach(term -> wanted.add(term.topologyKey(), node, amount));
    }
    for (var term : own.forbidden()) {
      unwanted.add(term.topologyKey(), node, matches.of(term, other) ? amount : 0);
    }
    for (var term : other.constraints().pods().forbidden()) {
      averse.add(term.topologyKey(), node, matches.of(term, pod) ? amount : 0);
    }
  }

  @Override
  public Optional<FilterFailure> findFailure(NodeInfo node) {
    if (!satisfiesAffinity(node)) {
      return AFFINITY_MISMATCH;
    }
    for (var term : pod.constraints().pods().forbidden()) {
      if (unwanted.at(term.topologyKey(), node) > 0) {
        return ANTI_AFFINITY_MISMATCH;
      }
    }
    return averse.isAnyAt(node) ? EXISTING_ANTI_AFFINITY : Optional.empty();
  }

  @Override
  public Optional<String> detail(NodeInfo node) {
    var terms = pod.constraints().pods();
    if (!satisfiesAffinity(node)) {
      return terms.required().stream().filter(term -> wanted.at(term.topologyKey(), node) == 0).findFirst()
          .map(term -> describe(term, 0, node));
    }
    return terms.forbidden().stream().filter(term -> unwanted.at(term.topologyKey(), node) > 0).findFirst()
        .map(term -> describe(term, unwanted.at(term.topologyKey(), node), node));
  }

  private static String describe(PodTerm term, long pods, NodeInfo node) {
    var domain = node.facts().labels().get(term.topologyKey());
    return domain == null ? "The node has no label " + term.topologyKey()
        : "Pods that match {" + term.selector().map(Object::toString).orElse("") + "}: " + pods + " in "
            + term.topologyKey() + "=" + domain;
  }

  private boolean satisfiesAffinity(NodeInfo node) {
    var required = pod.constraints().pods().required();
    var allSatisfied = true;
    for (var term : required) {
      if (!node.facts().labels().containsKey(term.topologyKey())) {
        return false;
      }
      allSatisfied &= wanted.at(term.topologyKey(), node) > 0;
    }
    // The first pod of a group with affinity to itself finds no other one.
    return allSatisfied || (wanted.isEmpty() && required.stream().allMatch(term -> matches.of(term, pod)));
  }
}
