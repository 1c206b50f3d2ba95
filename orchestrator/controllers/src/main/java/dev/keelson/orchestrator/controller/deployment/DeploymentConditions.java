package dev.keelson.orchestrator.controller.deployment;

import dev.keelson.orchestrator.controller.pods.Condition;
import dev.keelson.orchestrator.controller.pods.Conditions;
import dev.keelson.orchestrator.types.apps.v1.DeploymentCondition;
import dev.keelson.orchestrator.types.apps.v1.DeploymentStatus;
import dev.keelson.orchestrator.types.apps.v1.ReplicaSetCondition;
import dev.keelson.orchestrator.value.Times;
import java.time.Instant;

/**
 * Writes the conditions of Deployments. They have an additional lastUpdateTime, and the condition written last is the
 * last in the list.
 */
final class DeploymentConditions {
  static final String PROGRESSING = "Progressing";
  static final String AVAILABLE = "Available";
  static final String FAILURE = "ReplicaFailure";

  private DeploymentConditions() {}

  static String reason(DeploymentStatus status, String type) {
    return status.condition(type).map(DeploymentCondition::reason).orElse("");
  }

  /** Writes the condition, unless the status and reason are as they were. */
  static void put(DeploymentStatus status, Condition condition, Instant now) {
    if (!isReported(status, condition)) {
      renew(status, condition, now);
    }
  }

  /** Writes the condition with a new lastUpdateTime, even if it is unchanged. */
  static void renew(DeploymentStatus status, Condition condition, Instant now) {
    var since = status.condition(condition.type())
        .filter(old -> old.status().equals(condition.status()))
        .flatMap(DeploymentCondition::lastTransitionTime)
        .orElse(now);
    append(status, condition, now, since);
  }

  /** Copies a condition from a ReplicaSet, with its time. */
  static void copyFromReplicaSet(DeploymentStatus status, ReplicaSetCondition condition) {
    var copy = new Condition(condition.type(), condition.status(), condition.reason(), condition.message());
    if (!isReported(status, copy)) {
      var since = condition.lastTransitionTime().orElse(Times.ZERO);
      append(status, copy, since, since);
    }
  }

  private static void append(DeploymentStatus status, Condition condition, Instant updated, Instant since) {
    Conditions.remove(status, condition.type());
    Conditions.put(status, condition, since).setLastUpdateTime(updated);
  }

  private static boolean isReported(DeploymentStatus status, Condition condition) {
    var old = status.condition(condition.type()).orElse(DeploymentCondition.ABSENT);
    return old.status().equals(condition.status()) && old.reason().equals(condition.reason());
  }
}
