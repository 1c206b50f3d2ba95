package dev.keelson.orchestrator.scheduler.preempt;

import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import java.util.List;

/** The result of a preemption. */
public sealed interface PreemptionPlan {
  /**
   * These pods are evicted, then the pod fits.
   *
   * @param displaced pods of lower priority that were nominated for the node
   */
  record Evict(String node, List<PodInfo> victims, List<PodInfo> displaced) implements PreemptionPlan {
    public Evict {
      victims = List.copyOf(victims);
      displaced = List.copyOf(displaced);
    }
  }

  /**
   * No pod is evicted.
   *
   * @param text the reason, for the message of the pod's condition
   * @param waits whether pods are already being evicted on the nominated node
   */
  record NoEviction(String text, boolean waits) implements PreemptionPlan {}
}
