package dev.keelson.orchestrator.scheduler.snapshot;

import dev.keelson.orchestrator.scheduler.snapshot.node.NodeFacts;
import dev.keelson.orchestrator.selector.LabelSelector;
import java.util.Optional;

/**
 * A topology spread constraint of a pod (core's TopologySpreadConstraint).
 *
 * @param required true for DoNotSchedule, false for ScheduleAnyway
 * @param selector selects the pods to count; if empty, none
 * @param minDomains with fewer domains than this, the global minimum is 0
 * @param honoursNodeAffinity whether to skip nodes that the pod's nodeSelector or nodeAffinity rules out
 * @param honoursTaints whether to skip nodes with taints that the pod does not tolerate
 */
public record SpreadRule(String topologyKey, int skewMax, boolean required, Optional<LabelSelector> selector,
    int minDomains, boolean honoursNodeAffinity, boolean honoursTaints) {
  /** Whether a pod counts towards the skew. Terminating pods do not. */
  public boolean counts(PodInfo other, String namespace) {
    return selector.isPresent() && !selector.get().isEverything() && !other.placement().deleting()
        && other.id().namespace().equals(namespace) && selector.get().matches(other.id().labels());
  }

  /** Whether the node is one of those that count for this pod. */
  public boolean includes(NodeFacts node, PodInfo pod) {
    if (honoursNodeAffinity && !pod.constraints().nodes().allow(node)) {
      return false;
    }
    return !honoursTaints || node.taints().stream()
        .allMatch(taint -> taint.isPreference() || taint.isToleratedBy(pod.constraints().tolerations()));
  }
}
