package dev.keelson.orchestrator.controller.replica;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.controller.pods.Condition;
import dev.keelson.orchestrator.controller.pods.Conditions;
import dev.keelson.orchestrator.controller.pods.Pods;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.value.Times;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Computes the status (kubernetes' calculateStatus). Numbers that are 0 are left out, except for replicas. */
final class ReplicaStatus {
  private static final String FAILURE = "ReplicaFailure";

  private final ObjectNode owner;
  private final List<ObjectNode> active;
  private final Instant now;

  ReplicaStatus(ObjectNode owner, List<ObjectNode> active, Instant now) {
    this.owner = owner;
    this.active = active;
    this.now = now;
  }

  /** With new numbers and the old conditions. */
  ObjectNode counted() {
    var status = owner.path("status") instanceof ObjectNode last ? last.deepCopy() : owner.objectNode();
    var labels = LabelSelector.ofLabels(owner.path("spec").path("template").path("metadata").path("labels"));
    long minReady = minReadySeconds(owner);
    int labeled = 0;
    int ready = 0;
    int available = 0;
    for (var pod : active) {
      labeled += labels.matches(pod.path("metadata").path("labels")) ? 1 : 0;
      if (Pods.isReady(pod)) {
        ready++;
        available += minReady == 0 || Pods.isAvailable(pod, minReady, now) ? 1 : 0;
      }
    }
    status.put("replicas", active.size());
    put(status, "fullyLabeledReplicas", labeled);
    put(status, "readyReplicas", ready);
    put(status, "availableReplicas", available);
    put(status, "observedGeneration", Metadata.generation(owner));
    return status;
  }

  /**
   * The whole status after a reconciliation; the condition keeps the first failure as long as there is any.
   *
   * @param failure the API server's message
   */
  ObjectNode after(Optional<String> failure) {
    var status = counted();
    if (failure.isEmpty()) {
      Conditions.remove(status, FAILURE);
    } else if (Conditions.in(status, FAILURE).isEmpty()) {
      var reason = active.size() < wanted(owner) ? "FailedCreate" : "FailedDelete";
      Conditions.put(status, new Condition(FAILURE, "True", reason, failure.get()), Times.seconds(now));
    }
    return status;
  }

  /** When the next ready pod becomes available by mere waiting. */
  Optional<Duration> nextAvailable() {
    return minReadySeconds(owner) == 0 ? Optional.empty() : active.stream()
        .flatMap(pod -> Pods.untilAvailable(pod, minReadySeconds(owner), now).stream())
        .min(Duration::compareTo);
  }

  static int wanted(JsonNode owner) {
    return owner.path("spec").path("replicas").asInt(1);
  }

  private static long minReadySeconds(JsonNode owner) {
    return owner.path("spec").path("minReadySeconds").asLong(0);
  }

  private static void put(ObjectNode status, String field, long number) {
    if (number == 0) {
      status.remove(field);
    } else {
      status.put(field, number);
    }
  }
}
