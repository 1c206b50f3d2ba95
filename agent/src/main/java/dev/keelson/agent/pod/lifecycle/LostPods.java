package dev.keelson.agent.pod.lifecycle;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodCondition;
import java.time.InstantSource;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Marks pods as not ready after a reboot that was too quick for the servers to notice. Otherwise Services would use the
 * old addresses until the agent has synced each pod, which is seconds after the pod network is up.
 */
public record LostPods(ApiClient client, String node, InstantSource clock) {
  private static final Logger LOG = LoggerFactory.getLogger(LostPods.class);

  /** Returns the node's pods, or none after a failure, which is only logged. */
  public List<Pod> listAll() {
    try {
      return client.list(Pod.TYPE, Selection.ofFields("spec.nodeName=" + node));
    } catch (Refusal | Unreachable failed) {
      LOG.warn("Failed to list the pods from before the agent's start: {}", failed.getMessage());
      return List.of();
    }
  }

  /** Sets no reason, like the node controller; see {@link Report#isMarkedUnready}. A failure is only logged. */
  public void markUnready(List<Pod> lost) {
    try {
      lost.stream().filter(pod -> pod.status().isTrue("Ready")).forEach(this::mark);
    } catch (Refusal | Unreachable failed) {
      LOG.warn("Failed to mark the pods from before the boot as not ready: {}", failed.getMessage());
    }
  }

  private void mark(Pod pod) {
    var body = Pod.empty();
    body.editMetadata().setResourceVersion(pod.metadata().resourceVersion());
    body.editStatus().editConditions()
        .add(PodCondition.empty().setType("Ready").setStatus("False").setLastTransitionTime(clock.instant()));
    try {
      client.sendPatch(Pod.TYPE, ObjectKey.of(pod), Patch.strategic(body).status());
    } catch (Refusal refused) {
      if (refused.reason() != Reason.NOT_FOUND && refused.reason() != Reason.CONFLICT) {
        throw refused;
      }
    }
  }
}
