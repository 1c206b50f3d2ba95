package dev.keelson.orchestrator.scheduler.snapshot;

import java.time.Instant;

/**
 * The scheduling state of a pod.
 *
 * @param node the node's name; empty if the pod has none yet
 * @param nominatedNode the node on which preemption makes room for the pod, or empty
 * @param preempts whether the pod may preempt others
 * @param preempted whether the pod is terminating as the victim of a preemption
 * @param since the start time; at equal priority, preemption spares the older pod
 */
public record PodPlacement(String node, String nominatedNode, int priority, boolean preempts, boolean deleting,
    boolean preempted, Instant since) {
  public PodPlacement on(String name) {
    return new PodPlacement(name, nominatedNode, priority, preempts, deleting, preempted, since);
  }

  PodPlacement nominatedFor(String name) {
    return new PodPlacement(node, name, priority, preempts, deleting, preempted, since);
  }
}
