package dev.keelson.orchestrator.controller.deployment;

import dev.keelson.orchestrator.controller.pods.Condition;
import dev.keelson.orchestrator.controller.pods.Conditions;
import dev.keelson.orchestrator.types.apps.v1.Deployment;
import dev.keelson.orchestrator.types.apps.v1.DeploymentStatus;
import dev.keelson.orchestrator.types.apps.v1.ReplicaSet;
import dev.keelson.orchestrator.types.apps.v1.ReplicaSetCondition;
import dev.keelson.orchestrator.types.apps.v1.ReplicaSetStatus;
import java.time.Instant;
import java.util.Optional;

/** Computes the status of a Deployment (kubernetes' calculateStatus and checkPausedConditions). */
final class RolloutStatus {
  private RolloutStatus() {}

  /** Returns a copy of the current status, with the condition for pausing or resuming updated. */
  static DeploymentStatus withPausedCondition(Deployment deployment, Instant now) {
    var status = deployment.status().copy();
    var reason = DeploymentConditions.reason(status, DeploymentConditions.PROGRESSING);
    boolean paused = deployment.spec().paused();
    boolean reportedPaused = reason.equals("DeploymentPaused");
    // A rollout that exceeded its deadline is reported as such, even if it is paused.
    if (!Progress.hasDeadline(deployment) || reason.equals(Progress.TIMED_OUT) || paused == reportedPaused) {
      return status;
    }
    DeploymentConditions.put(status, paused
        ? progressing("DeploymentPaused", "Deployment is paused")
        : progressing("DeploymentResumed", "Deployment is resumed"), now);
    return status;
  }

  private static Condition progressing(String reason, String message) {
    return new Condition(DeploymentConditions.PROGRESSING, "Unknown", reason, message);
  }

  /** Updates the replica counts and the condition Available, and keeps the other conditions. */
  static DeploymentStatus withCounts(Rollout rollout, DeploymentStatus baseStatus, Instant now) {
    var all = rollout.all();
    int available = ReplicaSets.sum(all, ReplicaSetStatus::availableReplicas);
    var status = baseStatus.copy()
        .setObservedGeneration(rollout.deployment().metadata().generation())
        .setReplicas(ReplicaSets.sum(all, ReplicaSetStatus::replicas))
        .setUpdatedReplicas(rollout.newest().map(set -> set.status().replicas()).orElse(0))
        .setReadyReplicas(ReplicaSets.sum(all, ReplicaSetStatus::readyReplicas))
        .setAvailableReplicas(available)
        .setUnavailableReplicas(Math.max(0, ReplicaSets.replicas(all) - available))
        .omitEmpty();
    // The ReplicaSets lack this field if the API server drops it.
    if (status.hasTerminatingReplicas() || all.stream().anyMatch(set -> set.status().hasTerminatingReplicas())) {
      status.setTerminatingReplicas(ReplicaSets.sum(all, each -> each.terminatingReplicas().orElse(0)));
    }
    boolean enough = available >= rollout.bounds().minAvailable();
    DeploymentConditions.put(status, enough
        ? new Condition(DeploymentConditions.AVAILABLE, "True", "MinimumReplicasAvailable",
            "Deployment has minimum availability.")
        : new Condition(DeploymentConditions.AVAILABLE, "False", "MinimumReplicasUnavailable",
            "Deployment does not have minimum availability."), now);
    return status;
  }

  /** Copies the condition ReplicaFailure from the ReplicaSets, preferring the newest. */
  static void putFailure(Rollout rollout, DeploymentStatus status) {
    var failure = rollout.newest().stream().flatMap(set -> failure(set).stream()).findFirst()
        .or(() -> rollout.old().stream().flatMap(set -> failure(set).stream()).findFirst());
    failure.ifPresentOrElse(
        condition -> DeploymentConditions.copyFromReplicaSet(status, condition),
        () -> Conditions.remove(status, DeploymentConditions.FAILURE));
  }

  private static Optional<ReplicaSetCondition> failure(ReplicaSet set) {
    return set.status().condition(DeploymentConditions.FAILURE);
  }
}
