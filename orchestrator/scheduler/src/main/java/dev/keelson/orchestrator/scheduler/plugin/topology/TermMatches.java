package dev.keelson.orchestrator.scheduler.plugin.topology;

import dev.keelson.orchestrator.scheduler.snapshot.ClusterObjects;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.scheduler.snapshot.PodTerm;
import java.util.IdentityHashMap;
import java.util.Map;

/**
 * Caches which pods an affinity term matches, by instance of the term and of the labels, which the pods of a workload
 * share. Only the thread of one scheduling attempt uses an instance.
 */
final class TermMatches {
  private final ClusterObjects clusterObjects;
  private final IdentityHashMap<PodTerm, IdentityHashMap<Map<String, String>, Boolean>> selected =
      new IdentityHashMap<>();

  TermMatches(ClusterObjects clusterObjects) {
    this.clusterObjects = clusterObjects;
  }

  boolean of(PodTerm term, PodInfo pod) {
    var byLabels = selected.get(term);
    if (byLabels == null) {
      byLabels = new IdentityHashMap<>();
      selected.put(term, byLabels);
    }
    var labels = pod.id().labels();
    var known = byLabels.get(labels);
    if (known == null) {
      known = term.selects(labels);
      byLabels.put(labels, known);
    }
    return known && term.isIn(pod.id().namespace(), clusterObjects::namespaceLabels);
  }
}
