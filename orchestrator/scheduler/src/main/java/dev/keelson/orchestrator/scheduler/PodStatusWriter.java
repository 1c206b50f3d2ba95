package dev.keelson.orchestrator.scheduler;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodCondition;
import dev.keelson.orchestrator.types.core.v1.PodStatus;
import dev.keelson.orchestrator.value.Times;
import java.time.InstantSource;
import java.util.Optional;

/** Writes the result of scheduling to the pod's status, if it has changed. Runs on AsyncRequests threads. */
final class PodStatusWriter {
  private final ApiClient client;
  private final InstantSource clock;

  PodStatusWriter(ApiClient client, InstantSource clock) {
    this.client = client;
    this.clock = clock;
  }

  /**
   * Marks a pod as unschedulable.
   *
   * @param nominatedNode the new nominated node; an empty string clears it, and an empty Optional keeps it
   */
  void markUnschedulable(Pod pod, String message, Optional<String> nominatedNode) {
    var nominated = nominatedNode.filter(node -> !node.equals(pod.status().nominatedNodeName()));
    var condition = condition("PodScheduled", "False", "Unschedulable", message);
    if (nominated.isPresent() || !has(pod, condition)) {
      patch(pod, condition, nominated);
    }
  }

  void markPreempted(Pod pod, String message) {
    var condition = condition("DisruptionTarget", "True", "PreemptionByScheduler", message);
    if (!has(pod, condition)) {
      patch(pod, condition, Optional.empty());
    }
  }

  void clearNomination(ObjectKey pod) {
    var body = Pod.empty();
    body.editStatus().setNull(PodStatus.NOMINATED_NODE_NAME_FIELD);
    client.patch(Pod.TYPE, pod, Patch.strategic(body).status());
  }

  private static PodCondition condition(String type, String status, String reason, String message) {
    return PodCondition.empty().setType(type).setStatus(status).setReason(reason).setMessage(message);
  }

  private void patch(Pod pod, PodCondition condition, Optional<String> nominatedNode) {
    var old = old(pod, condition);
    var same = old.status().equals(condition.status());
    // The transition time changes only with the status.
    condition.setLastTransitionTimeText(same ? old.lastTransitionTimeText() : Times.seconds(clock.instant()));
    if (pod.metadata().generation() > 0) {
      condition.setObservedGeneration(pod.metadata().generation());
    }
    var body = Pod.empty();
    var status = body.editStatus();
    status.editConditions().add(condition);
    nominatedNode.ifPresent(node -> {
      if (node.isEmpty()) {
        status.setNull(PodStatus.NOMINATED_NODE_NAME_FIELD);
      } else {
        status.setNominatedNodeName(node);
      }
    });
    client.patch(Pod.TYPE, ObjectKey.of(pod), Patch.strategic(body).status());
  }

  private static boolean has(Pod pod, PodCondition condition) {
    var old = old(pod, condition);
    // Servers before 1.34 drop the generation, so its absence is no reason to write again.
    return (!old.hasObservedGeneration() || old.observedGeneration() == pod.metadata().generation())
        && old.status().equals(condition.status()) && old.reason().equals(condition.reason())
        && old.message().equals(condition.message());
  }

  private static PodCondition old(Pod pod, PodCondition condition) {
    return pod.status().condition(condition.type()).orElse(PodCondition.ABSENT);
  }
}
