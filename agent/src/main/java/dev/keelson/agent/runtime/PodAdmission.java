package dev.keelson.agent.runtime;

import dev.keelson.agent.pod.Signal;
import dev.keelson.agent.pod.resize.PendingResize;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Decides whether the node accepts a pod. Called on the loop; must not block. */
@FunctionalInterface
public interface PodAdmission {
  /**
   * Why it is not taken, if it is not.
   *
   * @param running the others, which have been taken and have not ended
   */
  Optional<Signal.PodRejected> refusal(Collection<Pod> running, Pod pod);

  /** Those of {@code running} that are stopped to make room for the pod, if it is accepted without them. */
  default List<Pod> victims(Collection<Pod> running, Pod pod) {
    return List.of();
  }

  /** Why a pod that has been taken cannot have the size of {@code resized}, if it cannot. */
  default Optional<PendingResize> resizeRefusal(Collection<Pod> running, Pod pod, Pod resized) {
    return refusal(running, resized).map(refused -> PendingResize.deferred(refused.message()));
  }
}
