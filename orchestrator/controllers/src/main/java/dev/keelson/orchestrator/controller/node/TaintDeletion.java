package dev.keelson.orchestrator.controller.node;

import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.pods.Condition;
import dev.keelson.orchestrator.controller.pods.Conditions;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Pod;

/**
 * Deletes a pod because of a NoExecute taint.
 *
 * @param eventReason the reason of the event about the pod
 * @param condition the pod's {@code DisruptionTarget}
 */
record TaintDeletion(ControllerContext context, String eventReason, Condition condition) {
  void delete(Pod pod) {
    var key = ObjectKey.of(pod);
    var client = context.client();
    context.events().record(pod, EventType.NORMAL, eventReason, "Marking for deletion Pod " + key);
    try {
      var live = client.get(Pod.TYPE, key);
      if (!live.uid().equals(pod.uid())) {
        return; // a new pod with the same name
      }
      var written = Conditions.put(live.editStatus(), condition, context.clock().instant());
      Conditions.stampGeneration(written, live);
      client.updateStatus(Pod.TYPE, live);
      client.delete(Pod.TYPE, key, Deletion.defaults().ifUid(pod.uid()));
    } catch (Refusal refusal) {
      if (refusal.reason() != Reason.NOT_FOUND) {
        throw refusal;
      }
    }
  }
}
