package dev.keelson.orchestrator.scheduler.preempt;

import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.selector.LabelSelector;
import java.util.Set;

/**
 * A disruption budget: how many of the selected pods may be evicted.
 *
 * @param disruptedPods the names of the pods in {@code status.disruptedPods}, which are already deducted
 */
public record DisruptionBudget(String namespace, LabelSelector selector, int allowed, Set<String> disruptedPods) {
  public DisruptionBudget {
    disruptedPods = Set.copyOf(disruptedPods);
  }

  boolean covers(PodInfo pod) {
    return pod.id().namespace().equals(namespace) && !pod.id().labels().isEmpty() && !selector.isEverything()
        && selector.matches(pod.id().labels()) && !disruptedPods.contains(pod.id().name());
  }
}
