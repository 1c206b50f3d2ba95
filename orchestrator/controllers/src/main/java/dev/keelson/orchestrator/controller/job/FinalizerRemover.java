package dev.keelson.orchestrator.controller.job;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Pod;

/** Removes the finalizer of pods that have been counted or need not be counted. */
final class FinalizerRemover {
  private final ApiClient client;

  FinalizerRemover(ApiClient client) {
    this.client = client;
  }

  /** Removes the finalizer from the pod with this UID. A deleted pod counts as success. */
  void release(JobPod pod) {
    try {
      client.patch(Pod.TYPE, ObjectKey.of(pod.object()), Patch.strategic(removalPatch(pod)));
    } catch (Refusal refusal) {
      // INVALID means that the name now belongs to a pod with another UID.
      if (refusal.reason() != Reason.NOT_FOUND && refusal.reason() != Reason.INVALID) {
        throw refusal;
      }
    }
  }

  private static Pod removalPatch(JobPod pod) {
    var patch = Pod.empty();
    var metadata = patch.editMetadata().setUid(pod.object().uid());
    metadata.tree().putArray("$deleteFromPrimitiveList/finalizers").add(JobPod.FINALIZER);
    return patch;
  }
}
