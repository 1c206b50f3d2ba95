package dev.keelson.orchestrator.controller.disruption;

import dev.keelson.orchestrator.controller.pods.Pods;
import dev.keelson.orchestrator.pod.DisruptionBudgets;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.policy.v1.PodDisruptionBudget;
import dev.keelson.orchestrator.types.policy.v1.PodDisruptionBudgetStatus;
import dev.keelson.orchestrator.value.IntOrString;
import dev.keelson.orchestrator.value.Times;
import java.math.RoundingMode;
import java.time.Duration;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Computes the status of a disruption budget (kubernetes' trySync). */
final class BudgetPlan {
  /** An eviction expires if the pod is not deleted within this time (kubernetes' DeletionTimeout). */
  private static final Duration DELETION_TIMEOUT = Duration.ofMinutes(2);

  private final PodDisruptionBudget budget;
  private final List<Pod> pods;
  private final Instant now;

  BudgetPlan(PodDisruptionBudget budget, List<Pod> pods, Instant now) {
    this.budget = budget;
    this.pods = List.copyOf(pods);
    this.now = now;
  }

  /** Whether the budget is relative to the replica counts of the pods' owners. */
  boolean needsOwners() {
    return budget.spec().hasMaxUnavailable() || minAvailable().isPercent();
  }

  private IntOrString minAvailable() {
    return budget.spec().minAvailable().orElse(IntOrString.of(0));
  }

  /**
   * Computes the status.
   *
   * @param wanted the total replicas of the pods' owners; used only if {@link #needsOwners}
   */
  PodDisruptionBudgetStatus status(int wanted) {
    int expected = needsOwners() ? wanted : pods.size();
    int desired = desired(expected);
    int healthy = healthy();
    var status = PodDisruptionBudgetStatus.empty()
        .setObservedGeneration(budget.metadata().generation())
        .setCurrentHealthy(healthy)
        .setDesiredHealthy(desired)
        .setExpectedPods(expected)
        // Without pods no disruption is allowed, because the first ones may be created before the next computation.
        .setDisruptionsAllowed(expected > 0 ? Math.max(0, healthy - desired) : 0);
    var evicted = evicted();
    if (!evicted.isEmpty()) {
      status.setDisruptedPods(evicted);
    }
    status.setConditions(budget.status().copy().conditions());
    DisruptionBudgets.putCondition(status, now);
    return status;
  }

  private int desired(int expected) {
    return budget.spec().maxUnavailable().map(most -> Math.max(0, expected - most.scaled(expected, RoundingMode.UP)))
        .orElseGet(() -> minAvailable().scaled(expected, RoundingMode.UP));
  }

  private int healthy() {
    return (int) pods.stream()
        .filter(pod -> !pod.isDeleting() && Pods.isReady(pod))
        .filter(pod -> evictionExpiry(pod).filter(end -> end.isAfter(now)).isEmpty())
        .count();
  }

  /** Evictions that were granted and are not yet seen as deletions. */
  private Map<String, Instant> evicted() {
    var evicted = new LinkedHashMap<String, Instant>();
    for (var pod : pods) {
      if (!pod.isDeleting() && evictionExpiry(pod).filter(end -> !end.isBefore(now)).isPresent()) {
        evicted.put(pod.name(), evictedAt(pod).orElseThrow());
      }
    }
    return evicted;
  }

  Optional<Duration> untilNextExpiry() {
    return pods.stream()
        .filter(pod -> !pod.isDeleting())
        .flatMap(pod -> evictionExpiry(pod).stream())
        .map(end -> Duration.between(now, end))
        .filter(left -> !left.isNegative())
        .min(Duration::compareTo)
        // Timestamps have whole seconds, so add a second to be past the expiry.
        .map(left -> left.plusSeconds(1));
  }

  /** Returns the pods whose eviction expired without a deletion. */
  List<Pod> notDeleted() {
    return pods.stream()
        .filter(pod -> !pod.isDeleting())
        .filter(pod -> evictionExpiry(pod).filter(end -> end.isBefore(now)).isPresent())
        .toList();
  }

  private Optional<Instant> evictionExpiry(Pod pod) {
    return evictedAt(pod).map(at -> at.plus(DELETION_TIMEOUT));
  }

  private Optional<Instant> evictedAt(Pod pod) {
    // A null in the map is read as the zero time.
    return budget.status().disruptedPods().find(pod.name()).filter(at -> !at.equals(Times.ZERO));
  }
}
