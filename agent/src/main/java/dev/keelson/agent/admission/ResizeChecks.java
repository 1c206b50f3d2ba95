package dev.keelson.agent.admission;

import dev.keelson.agent.pod.resize.PendingResize;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.Collection;
import java.util.Optional;

/** Checks whether a node has room for the new size of one of its pods. Only requests that grow are checked. */
public final class ResizeChecks {
  private ResizeChecks() {}

  /**
   * Returns why the size cannot be allocated; empty if it can.
   *
   * @param others the node's other pods that have not terminated, with their allocated sizes
   * @param pod the pod with its allocated size
   * @param resized the same pod with its desired size
   */
  public static Optional<PendingResize> refusal(Node node, Collection<Pod> others, Pod pod, Pod resized) {
    var allocated = ResourceFit.requestsOf(pod);
    var shortages = ResourceFit.shortages(node, others, resized).stream()
        .filter(each -> each.requested() > allocated.getOrDefault(each.resource(), 0L)).toList();
    return shortages.stream().filter(each -> each.requested() > each.capacity()).findFirst()
        .map(first -> PendingResize.infeasible("Node didn't have enough capacity: " + first.resource()
            + ", requested: " + first.requested() + ", capacity: " + first.capacity()))
        .or(() -> shortages.stream().findFirst().map(first -> PendingResize.deferred(first.message())));
  }
}
