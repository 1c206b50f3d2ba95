package dev.keelson.agent.runtime;

import dev.keelson.agent.pod.Signal;
import dev.keelson.agent.pod.resize.PendingResize;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Decides whether the node accepts a pod. The worker "pod lifecycle" calls it, so it must not block. */
@FunctionalInterface
public interface PodAdmission {
  /** Returns why the pod is rejected, if it is. {@code running} are the other admitted pods that have not ended. */
  Optional<Signal.PodRejected> refusal(Collection<Pod> running, Pod pod);

  /** Returns the running pods to preempt, provided that the pod is admitted without them. */
  default List<Pod> victims(Collection<Pod> running, Pod pod) {
    return List.of();
  }

  /** Returns why an admitted pod cannot have the size of {@code resized}, or empty if it can. */
  default Optional<PendingResize> resizeRefusal(Collection<Pod> running, Pod pod, Pod resized) {
    return refusal(running, resized).map(refused -> PendingResize.deferred(refused.message()));
  }
}
