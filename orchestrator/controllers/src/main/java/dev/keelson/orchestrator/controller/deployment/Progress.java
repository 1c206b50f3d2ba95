package dev.keelson.orchestrator.controller.deployment;

import dev.keelson.orchestrator.controller.pods.Condition;
import dev.keelson.orchestrator.controller.pods.Conditions;
import dev.keelson.orchestrator.types.apps.v1.Deployment;
import dev.keelson.orchestrator.types.apps.v1.DeploymentCondition;
import dev.keelson.orchestrator.types.apps.v1.DeploymentStatus;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;

/** Decides whether a rollout progresses, is complete, or has exceeded its deadline (kubernetes' progress.go). */
final class Progress {
  static final String TIMED_OUT = "ProgressDeadlineExceeded";
  private static final String DONE = "NewReplicaSetAvailable";

  private Progress() {}

  /** Whether the Deployment has a deadline; without one, it has no condition Progressing. */
  static boolean hasDeadline(Deployment deployment) {
    return deployment.spec().progressDeadlineSeconds().orElse(Integer.MAX_VALUE) != Integer.MAX_VALUE;
  }

  /** Whether all desired pods exist and are available, and there are no others. */
  static boolean isComplete(Deployment deployment, DeploymentStatus status) {
    int wanted = deployment.spec().replicas().orElse(1);
    return status.updatedReplicas() == wanted && status.replicas() == wanted
        && status.availableReplicas() == wanted
        && status.observedGeneration() >= deployment.metadata().generation();
  }

  /**
   * Writes the condition Progressing into a status whose replica counts are up to date.
   *
   * @param baseStatus the status before the counts were updated
   * @param since when this controller started; the time without a controller does not count towards the deadline
   */
  static void updateCondition(
      Rollout rollout, DeploymentStatus baseStatus, DeploymentStatus status, Instant since, Instant now) {
    var deployment = rollout.deployment();
    if (!hasDeadline(deployment)) {
      Conditions.remove(status, DeploymentConditions.PROGRESSING);
      return;
    }
    boolean done = status.replicas() == status.updatedReplicas()
        && DeploymentConditions.reason(baseStatus, DeploymentConditions.PROGRESSING).equals(DONE);
    if (done) {
      return;
    }
    if (isComplete(deployment, status)) {
      DeploymentConditions.put(status, progressing(rollout, "True", DONE, "has successfully progressed."), now);
    } else if (hasProgressed(baseStatus, status)) {
      DeploymentConditions.renew(status, progressing(rollout, "True", "ReplicaSetUpdated", "is progressing."), now);
    } else if (hasTimedOut(deployment, status, since, now)) {
      DeploymentConditions.put(status, progressing(rollout, "False", TIMED_OUT, "has timed out progressing."), now);
    }
  }

  private static Condition progressing(Rollout rollout, String status, String reason, String what) {
    var subject = rollout.newest()
        .map(set -> "ReplicaSet \"" + set.name() + "\" ")
        .orElseGet(() -> "Deployment \"" + rollout.deployment().name() + "\" ");
    return new Condition(DeploymentConditions.PROGRESSING, status, reason, subject + what);
  }

  private static boolean hasProgressed(DeploymentStatus before, DeploymentStatus after) {
    return after.updatedReplicas() > before.updatedReplicas()
        || oldReplicas(after) < oldReplicas(before)
        || after.readyReplicas() > before.readyReplicas()
        || after.availableReplicas() > before.availableReplicas();
  }

  private static int oldReplicas(DeploymentStatus status) {
    return status.replicas() - status.updatedReplicas();
  }

  private static boolean hasTimedOut(Deployment deployment, DeploymentStatus status, Instant since, Instant now) {
    return switch (DeploymentConditions.reason(status, DeploymentConditions.PROGRESSING)) {
      case "", DONE -> false;
      case TIMED_OUT -> true;
      default -> deadline(deployment, status, since).map(time -> time.isBefore(now)).orElse(false);
    };
  }

  /** How long until the deadline has to be checked; empty if there is none in the future. */
  static Optional<Duration> untilDeadline(Deployment deployment, DeploymentStatus status, Instant since, Instant now) {
    var reason = DeploymentConditions.reason(status, DeploymentConditions.PROGRESSING);
    if (!hasDeadline(deployment) || isComplete(deployment, status) || reason.equals(TIMED_OUT) || reason.equals(DONE)) {
      return Optional.empty();
    }
    // Timestamps have whole seconds, so add a second to be past the deadline.
    return deadline(deployment, status, since)
        .map(time -> Duration.between(now, time).plusSeconds(1))
        .map(left -> left.isPositive() ? left : Duration.ofSeconds(1));
  }

  private static Optional<Instant> deadline(Deployment deployment, DeploymentStatus status, Instant since) {
    return status.condition(DeploymentConditions.PROGRESSING)
        .flatMap(DeploymentCondition::lastUpdateTime)
        .map(time -> time.isAfter(since) ? time : since)
        .map(time -> time.plusSeconds(deployment.spec().progressDeadlineSeconds().orElse(0)));
  }
}
