package dev.keelson.agent.pod.lifecycle;

import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodStatus;

/**
 * The status of a pod that has to be written to the API.
 *
 * @param uid of the pod that is meant: another may have taken its name
 * @param status as it is now
 * @param remove whether nothing is left that the API should keep it for
 */
public record Report(String uid, PodStatus status, boolean remove) {
  /**
   * Whether the API holds a pod for unready in another's words, so that its report has to be written again: controllers
   * mark the pods of a node that was silent, and give no reason. A node's own word always has one.
   */
  public static boolean isOverruled(Pod pod) {
    return pod.status().condition("Ready").filter(ready -> ready.isFalse() && ready.reason().isEmpty()).isPresent();
  }
}
