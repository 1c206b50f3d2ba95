package dev.keelson.orchestrator.controller.autoscale;

import dev.keelson.orchestrator.types.autoscaling.v2.HPAScalingRules;
import dev.keelson.orchestrator.types.autoscaling.v2.HorizontalPodAutoscaler;

/** How far a metric may be below and above its target, as a fraction of the target, before an autoscaler acts. */
record Tolerance(double down, double up) {
  /** kube-controller-manager's --horizontal-pod-autoscaler-tolerance. */
  static final Tolerance DEFAULT = new Tolerance(0.1, 0.1);

  static Tolerance of(HorizontalPodAutoscaler autoscaler) {
    var behavior = autoscaler.spec().behavior();
    return new Tolerance(read(behavior.scaleDown(), DEFAULT.down), read(behavior.scaleUp(), DEFAULT.up));
  }

  private static double read(HPAScalingRules rules, double fallback) {
    return rules.tolerance().map(tolerance -> tolerance.amount().doubleValue()).orElse(fallback);
  }

  boolean covers(double ratio) {
    return 1 - down <= ratio && ratio <= 1 + up;
  }
}
