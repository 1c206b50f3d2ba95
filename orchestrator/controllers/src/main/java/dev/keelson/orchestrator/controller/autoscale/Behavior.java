package dev.keelson.orchestrator.controller.autoscale;

import dev.keelson.orchestrator.types.autoscaling.v2.HPAScalingRules;
import dev.keelson.orchestrator.types.autoscaling.v2.HorizontalPodAutoscaler;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.IntBinaryOperator;
import java.util.function.ToIntFunction;

/** How fast an autoscaler may scale ({@code spec.behavior}, for which the API server sets defaults). */
record Behavior(Rules up, Rules down) {
  /** kube-controller-manager's --horizontal-pod-autoscaler-downscale-stabilization. */
  static final Duration DOWN_WINDOW = Duration.ofMinutes(5);

  /**
   * The rules for one direction.
   *
   * @param window the stabilization window
   * @param select which policy counts: {@code Max} for the one that allows most, {@code Min}, or {@code Disabled}
   */
  record Rules(Duration window, String select, List<Policy> policies) {}

  /** The allowed change per period, in pods or in percent. */
  record Policy(boolean isPercent, int value, Duration period) {}

  /** The replicas added and removed within a period. */
  interface RecentChanges {
    int added(Duration period);

    int removed(Duration period);
  }

  static Optional<Behavior> of(HorizontalPodAutoscaler autoscaler) {
    return autoscaler.spec().behavior().toOptional().map(behavior ->
        new Behavior(rules(behavior.scaleUp(), Duration.ZERO), rules(behavior.scaleDown(), DOWN_WINDOW)));
  }

  private static Rules rules(HPAScalingRules rules, Duration defaultWindow) {
    var window = rules.stabilizationWindowSeconds();
    var policies = rules.policies().stream().map(policy -> new Policy(
        policy.type().equals("Percent"), policy.value(),
        Duration.ofSeconds(policy.periodSeconds())));
    return new Rules(window.isPresent() ? Duration.ofSeconds(window.getAsInt()) : defaultWindow,
        rules.selectPolicy().orElse("Max"), policies.toList());
  }

  /** Returns the most replicas that the scale-up policies allow now. */
  int scaleUpLimit(int current, RecentChanges recentChanges) {
    return limit(up, current, up.select().equals("Min") ? Math::min : Math::max, policy -> {
      int before = replicasAtPeriodStart(policy, current, recentChanges);
      return policy.isPercent() ? (int) Math.ceil(before * (1 + policy.value() / 100.0)) : before + policy.value();
    }, Math::max);
  }

  /** Returns the fewest replicas that the scale-down policies allow now. */
  int scaleDownLimit(int current, RecentChanges recentChanges) {
    return limit(down, current, down.select().equals("Min") ? Math::max : Math::min, policy -> {
      int before = replicasAtPeriodStart(policy, current, recentChanges);
      return policy.isPercent() ? (int) (before * (1 - policy.value() / 100.0)) : before - policy.value();
    }, Math::min);
  }

  private static int replicasAtPeriodStart(Policy policy, int current, RecentChanges recentChanges) {
    return current - recentChanges.added(policy.period()) + recentChanges.removed(policy.period());
  }

  /** Combines the policies. {@code bound} keeps an earlier overshoot from reversing the scaling direction. */
  private static int limit(Rules rules, int current, IntBinaryOperator choice, ToIntFunction<Policy> policyLimit,
      IntBinaryOperator bound) {
    if (rules.select().equals("Disabled")) {
      return current;
    }
    return bound.applyAsInt(current, rules.policies().stream().mapToInt(policyLimit).reduce(choice).orElse(current));
  }
}
