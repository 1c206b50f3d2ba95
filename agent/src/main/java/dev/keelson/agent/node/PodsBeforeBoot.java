package dev.keelson.agent.node;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodCondition;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The pods that the API still has as Ready after a reboot that was too quick for the servers to notice. Services would
 * use their old addresses until the agent has looked at each pod, seconds after the node responds again.
 *
 * @param started when this agent did; a pod that has become Ready since then was started without the API
 */
record PodsBeforeBoot(ApiClient client, String node, Instant started) {
  private static final Logger LOG = LoggerFactory.getLogger(PodsBeforeBoot.class);

  /** Gives no reason, as the node controller, so that a running pod's status is written again. */
  void markUnready(Instant now) {
    try {
      client.list(Pod.TYPE, Selection.ofFields("spec.nodeName=" + node)).stream().filter(this::wasReady)
          .forEach(pod -> mark(pod, now));
    } catch (Refusal refused) { // a webhook must not keep the node from registering
      LOG.warn("Failed to mark the pods from before the reboot as not ready: {}", refused.getMessage());
    }
  }

  private boolean wasReady(Pod pod) {
    var second = started.truncatedTo(ChronoUnit.SECONDS);
    return pod.status().condition(Condition.READY)
        .filter(ready -> ready.isTrue() && ready.lastTransitionTime().orElse(Instant.MIN).isBefore(second)).isPresent();
  }

  private void mark(Pod pod, Instant now) {
    var body = Pod.empty();
    body.editMetadata().setResourceVersion(pod.metadata().resourceVersion());
    body.editStatus().editConditions()
        .add(PodCondition.empty().setType(Condition.READY).setStatus("False").setLastTransitionTime(now));
    try {
      client.sendPatch(Pod.TYPE, ObjectKey.of(pod), Patch.strategic(body).status());
    } catch (Refusal refused) {
      if (refused.reason() != Reason.NOT_FOUND && refused.reason() != Reason.CONFLICT) {
        throw refused;
      }
    }
  }
}
