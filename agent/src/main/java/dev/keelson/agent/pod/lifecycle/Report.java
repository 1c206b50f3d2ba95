package dev.keelson.agent.pod.lifecycle;

import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodStatus;

/**
 * A pod status that has to be written to the API.
 *
 * @param uid identifies the pod, because another pod may have taken its name
 * @param remove whether the pod's object can be deleted afterwards
 */
public record Report(String uid, PodStatus status, boolean remove) {
  /**
   * Whether a controller has marked the pod as not ready, so that its status must be written again. Controllers do that
   * to the pods of an unresponsive node, and set no reason; the agent always sets one.
   */
  public static boolean isMarkedUnready(Pod pod) {
    return pod.status().condition("Ready").filter(ready -> ready.isFalse() && ready.reason().isEmpty()).isPresent();
  }
}
