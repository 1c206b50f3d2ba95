package dev.keelson.orchestrator.controller.replica;

import dev.keelson.orchestrator.controller.pods.Condition;
import dev.keelson.orchestrator.controller.pods.Conditions;
import dev.keelson.orchestrator.controller.pods.Pods;
import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.types.apps.v1.ReplicaSet;
import dev.keelson.orchestrator.types.apps.v1.ReplicaSetStatus;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Computes the status (kubernetes' calculateStatus). Numbers that are 0 are left out, except for replicas. */
final class ReplicaStatus {
  private static final String FAILURE = "ReplicaFailure";

  private final ReplicaSet owner;
  private final List<Pod> active;
  private final Instant now;

  ReplicaStatus(ReplicaSet owner, List<Pod> active, Instant now) {
    this.owner = owner;
    this.active = active;
    this.now = now;
  }

  /** Returns the status with updated counts and unchanged conditions. */
  ReplicaSetStatus counted() {
    var labels = LabelSelector.ofLabels(owner.spec().template().metadata().labels());
    long minReady = owner.spec().minReadySeconds();
    int labeled = 0;
    int ready = 0;
    int available = 0;
    for (var pod : active) {
      labeled += labels.matches(pod.metadata().labels()) ? 1 : 0;
      if (Pods.isReady(pod)) {
        ready++;
        available += minReady == 0 || Pods.isAvailable(pod, minReady, now) ? 1 : 0;
      }
    }
    return owner.status().copy()
        .setReplicas(active.size())
        .setFullyLabeledReplicas(labeled)
        .setReadyReplicas(ready)
        .setAvailableReplicas(available)
        .setObservedGeneration(owner.metadata().generation())
        .omitEmpty();
  }

  /**
   * The whole status after a reconciliation; the condition keeps the first failure as long as there is any.
   *
   * @param failure the API server's message
   */
  ReplicaSetStatus withFailure(Optional<String> failure) {
    var status = counted();
    if (failure.isEmpty()) {
      Conditions.remove(status, FAILURE);
    } else if (status.condition(FAILURE).isEmpty()) {
      var reason = active.size() < desiredReplicas(owner) ? "FailedCreate" : "FailedDelete";
      Conditions.put(status, new Condition(FAILURE, "True", reason, failure.get()), now);
    }
    return status;
  }

  /** Returns the delay until the next ready pod becomes available. */
  Optional<Duration> nextAvailable() {
    return owner.spec().minReadySeconds() == 0 ? Optional.empty() : active.stream()
        .flatMap(pod -> Pods.untilAvailable(pod, owner.spec().minReadySeconds(), now).stream())
        .min(Duration::compareTo);
  }

  static int desiredReplicas(ReplicaSet owner) {
    return owner.spec().replicas().orElse(1);
  }
}
