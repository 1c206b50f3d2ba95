package dev.keelson.agent.runtime;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.pod.Signal;
import dev.keelson.agent.pod.resize.PendingResize;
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
  Optional<Signal.PodRejected> refusal(Collection<ObjectNode> running, ObjectNode pod);

  /** Those of {@code running} that are stopped to make room for the pod, if it is accepted without them. */
  default List<ObjectNode> victims(Collection<ObjectNode> running, ObjectNode pod) {
    return List.of();
  }

  /** Why a pod that has been taken cannot have the size of {@code resized}, if it cannot. */
  default Optional<PendingResize> resizeRefusal(Collection<ObjectNode> running, ObjectNode pod, ObjectNode resized) {
    return refusal(running, resized).map(refused -> PendingResize.deferred(refused.message()));
  }
}
