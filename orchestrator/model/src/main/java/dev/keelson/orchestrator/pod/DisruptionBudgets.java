package dev.keelson.orchestrator.pod;

import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.policy.v1.PodDisruptionBudget;
import dev.keelson.orchestrator.types.policy.v1.PodDisruptionBudgetStatus;
import java.time.Instant;

/** The PodDisruptionBudget logic that the eviction API and the disruption controller share. */
public final class DisruptionBudgets {
  private static final String CONDITION = "DisruptionAllowed";

  private DisruptionBudgets() {}

  /** Whether a budget protects a pod: an empty selector matches all pods, a missing one none. */
  public static boolean protects(PodDisruptionBudget budget, Pod pod) {
    var selector = budget.spec().selector();
    return selector.isPresent() && LabelSelector.of(selector).matches(pod.metadata().labels());
  }

  /** Sets the DisruptionAllowed condition, like Kubernetes' UpdateDisruptionAllowedCondition. */
  public static void putCondition(PodDisruptionBudgetStatus status, Instant now) {
    boolean allowed = status.disruptionsAllowed() > 0;
    putCondition(status, allowed, allowed ? "SufficientPods" : "InsufficientPods", "", now);
  }

  /** Records why a budget cannot be computed, and allows no disruptions until it can. */
  public static void putFailure(PodDisruptionBudgetStatus status, String why, Instant now) {
    status.setDisruptionsAllowed(0);
    putCondition(status, false, "SyncFailed", why, now);
  }

  private static void putCondition(
      PodDisruptionBudgetStatus status, boolean allowed, String reason, String message, Instant now) {
    if (status.condition(CONDITION).isEmpty()) {
      status.editConditions().add(status.newCondition().setType(CONDITION));
    }
    var condition = status.condition(CONDITION).orElseThrow();
    var value = allowed ? "True" : "False";
    if (!condition.status().equals(value)) {
      condition.setLastTransitionTime(now);
    }
    condition.setStatus(value).setReason(reason).setMessage(message).setObservedGeneration(status.observedGeneration());
  }
}
