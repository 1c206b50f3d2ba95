package dev.keelson.orchestrator.scheduler.plugin.topology;

import dev.keelson.orchestrator.scheduler.snapshot.ClusterObjects;
import dev.keelson.orchestrator.scheduler.snapshot.NodeInfo;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.scheduler.snapshot.PodTerm;
import dev.keelson.orchestrator.scheduler.snapshot.node.Weighted;
import java.util.List;

/**
 * Sums up the preferences of a pod and of existing pods for each topology domain. Only the thread of one scheduling
 * attempt uses an instance.
 */
final class AffinityWeights {
  private final PodInfo pod;
  private final TermMatches matches;
  private final TopologyCounts counts = new TopologyCounts();

  AffinityWeights(PodInfo pod, ClusterObjects clusterObjects) {
    this.pod = pod;
    this.matches = new TermMatches(clusterObjects);
  }

  TopologyCounts counts() {
    return counts;
  }

  /** Adds the pod's preferred terms that match an existing pod. */
  void addOwn(NodeInfo node, PodInfo other) {
    add(pod.constraints().pods().preferred(), other, node, 1);
    add(pod.constraints().pods().avoided(), other, node, -1);
  }

  /** Adds the terms of an existing pod that match the pod. */
  void addTheirs(NodeInfo node, PodInfo other, int hardWeight, boolean preferencesToo) {
    var theirs = other.constraints().pods();
    if (hardWeight > 0) {
      for (var term : theirs.required()) {
        counts.add(term.topologyKey(), node, matches.of(term, pod) ? hardWeight : 0);
      }
    }
    if (preferencesToo) {
      add(theirs.preferred(), pod, node, 1);
      add(theirs.avoided(), pod, node, -1);
    }
  }

  private void add(List<Weighted<PodTerm>> terms, PodInfo target, NodeInfo node, int sign) {
    for (var each : terms) {
      counts.add(each.term().topologyKey(), node, matches.of(each.term(), target) ? sign * (long) each.weight() : 0);
    }
  }
}
