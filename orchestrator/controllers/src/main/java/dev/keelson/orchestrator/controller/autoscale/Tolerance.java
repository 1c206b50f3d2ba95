package dev.keelson.orchestrator.controller.autoscale;

import dev.keelson.orchestrator.types.autoscaling.v2.HPAScalingRules;
import dev.keelson.orchestrator.types.autoscaling.v2.HorizontalPodAutoscaler;

/** How far a metric may be below and above its target, as a fraction of the target, before an autoscaler acts. */
record Tolerance(double down, double up) {
  /** kube-controller-manager's --horizontal-pod-autoscaler-tolerance. */
  static final Tolerance USUAL = new Tolerance(0.1, 0.1);

  static Tolerance of(HorizontalPodAutoscaler autoscaler) {
    var behavior = autoscaler.spec().behavior();
    return new Tolerance(read(behavior.scaleDown(), USUAL.down), read(behavior.scaleUp(), USUAL.up));
  }

  private static double read(HPAScalingRules rules, double usual) {
    return rules.tolerance().map(tolerance -> tolerance.amount().doubleValue()).orElse(usual);
  }

  boolean admits(double ratio) {
    return 1 - down <= ratio && ratio <= 1 + up;
  }
}
