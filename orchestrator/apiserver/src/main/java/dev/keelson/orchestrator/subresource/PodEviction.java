package dev.keelson.orchestrator.subresource;

import dev.keelson.orchestrator.pod.DisruptionBudgets;
import dev.keelson.orchestrator.pod.PodPhases;
import dev.keelson.orchestrator.status.Cause;
import dev.keelson.orchestrator.status.Details;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodCondition;
import dev.keelson.orchestrator.types.core.v1.PodPhase;
import dev.keelson.orchestrator.types.policy.v1.PodDisruptionBudget;
import dev.keelson.orchestrator.types.policy.v1.UnhealthyPodEvictionPolicyType;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Checks whether disruption budgets allow deleting a pod (registry/core/pod's EvictionREST). */
public final class PodEviction {
  /** No Retry-After: clients would retry silently, which helps only if waiting is enough. */
  private static final int NO_RETRY_AFTER = 0;

  /** The time that the disruption controller needs to process a budget. */
  private static final int RETRY_SECONDS = 10;

  private PodEviction() {}

  /** Whether the pod can be evicted regardless of budgets, because it is finished, pending or terminating. */
  public static boolean canIgnoreBudgets(Pod pod) {
    return PodPhases.isTerminal(pod) || pod.status().phase() == PodPhase.PENDING || pod.isDeleting();
  }

  /**
   * Returns the budget that protects a pod.
   *
   * @throws Refusal 500 if there is more than one
   */
  public static Optional<PodDisruptionBudget> budget(Pod pod, List<PodDisruptionBudget> budgets) {
    var matching = budgets.stream().filter(budget -> DisruptionBudgets.protects(budget, pod)).toList();
    if (matching.size() > 1) {
      throw new Refusal(Reason.INTERNAL_ERROR, "This pod has more than one PodDisruptionBudget, which the eviction"
          + " subresource does not support.");
    }
    return matching.stream().findFirst();
  }

  /** Whether the pod is not ready and may be evicted for that reason (spec.unhealthyPodEvictionPolicy). */
  public static boolean canEvictUnhealthy(Pod pod, PodDisruptionBudget budget) {
    if (pod.status().isTrue("Ready")) {
      return false;
    }
    var policy = budget.spec().unhealthyPodEvictionPolicy();
    var status = budget.status();
    int desired = status.desiredHealthy();
    boolean healthy = desired > 0 && status.currentHealthy() >= desired;
    return policy == UnhealthyPodEvictionPolicyType.ALWAYS_ALLOW || healthy;
  }

  /**
   * Returns a copy of the budget with this eviction deducted.
   *
   * @throws Refusal 429 if no disruption is allowed, or if the budget's controller has not seen its last change
   */
  public static PodDisruptionBudget deductDisruption(PodDisruptionBudget budget, String pod, Instant now) {
    var status = budget.status();
    var name = budget.name();
    if (status.observedGeneration() < budget.metadata().generation()) {
      throw budgetViolation("The disruption budget %s is still being processed by the server.".formatted(name),
          RETRY_SECONDS);
    }
    if (status.disruptionsAllowed() <= 0) {
      throw budgetViolation("The disruption budget %s needs %d healthy pods and has %d currently".formatted(
          name, status.desiredHealthy(), status.currentHealthy()), NO_RETRY_AFTER);
    }
    var updated = budget.copy();
    var counts = updated.editStatus();
    counts.setDisruptionsAllowed(status.disruptionsAllowed() - 1);
    counts.editDisruptedPods().put(pod, now);
    DisruptionBudgets.putCondition(counts, now);
    return updated;
  }

  /** Sets the condition from which Jobs' failure policies and other clients learn why the pod is terminating. */
  public static void markDisruptionTarget(Pod pod, Instant now) {
    var conditions = pod.editStatus().editConditions();
    var condition = conditions.find("DisruptionTarget").orElseGet(PodCondition::empty);
    if (condition.isEmpty()) {
      conditions.add(condition);
    }
    if (!condition.isTrue()) {
      condition.setNull(PodCondition.LAST_PROBE_TIME_FIELD);
      condition.setLastTransitionTime(now);
    }
    condition.setType("DisruptionTarget").setStatus("True")
        .setReason("EvictionByEvictionAPI").setMessage("Eviction API: evicting");
  }

  private static Refusal budgetViolation(String cause, int retryAfterSeconds) {
    return new Refusal(Reason.TOO_MANY_REQUESTS, "Cannot evict pod as it would violate the pod's disruption budget.",
        new Details("", "", "", "", List.of(new Cause("DisruptionBudget", cause, "")), retryAfterSeconds));
  }
}
