package dev.keelson.orchestrator.controller.node;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.pods.Condition;
import dev.keelson.orchestrator.controller.pods.Conditions;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.value.Times;

/**
 * Deletes a pod because of a NoExecute taint.
 *
 * @param eventReason of the event about the pod
 * @param condition the pod's {@code DisruptionTarget}
 */
record TaintDeletion(ControllerContext context, String eventReason, Condition condition) {
  void delete(ObjectNode pod) {
    var key = ObjectKey.of(pod);
    var client = context.client();
    context.events().record(pod, EventType.NORMAL, eventReason, "Marking for deletion Pod " + key);
    try {
      var live = client.get(ResourceTypes.PODS, key);
      if (!Metadata.uid(live).equals(Metadata.uid(pod))) {
        return; // its successor under the same name, of which nothing was decided
      }
      var written =
          Conditions.put(live.withObjectProperty("status"), condition, Times.seconds(context.clock().instant()));
      Conditions.observe(written, live);
      client.updateStatus(ResourceTypes.PODS, live);
      client.delete(ResourceTypes.PODS, key, Deletion.usual().ifUid(Metadata.uid(pod)));
    } catch (Refusal refusal) {
      if (refusal.reason() != Reason.NOT_FOUND) {
        throw refusal;
      }
    }
  }
}
