package dev.keelson.orchestrator.controller.autoscale;

import dev.keelson.orchestrator.controller.pods.Condition;

/**
 * Limits how far a recommendation is followed at once (kubernetes' convertDesiredReplicasWithRules).
 *
 * @param replicas the replica count after limiting
 * @param limited the ScalingLimited condition
 */
record ScalingRate(int replicas, Condition limited) {
  private static final String TYPE = "ScalingLimited";

  /** By default, one step may scale up to twice the current count, or to this many. */
  private static final int SCALE_UP_LIMIT_MINIMUM = 4;

  /** Applies the default limits, for an autoscaler without {@code spec.behavior}. */
  static ScalingRate of(int wanted, int current, int least, int most) {
    return of(wanted, new Limits(least, most, 0, Math.max(2 * current, SCALE_UP_LIMIT_MINIMUM)));
  }

  /**
   * The bounds of the replica count: {@code least} and {@code most} are minReplicas and maxReplicas, {@code slowest}
   * and {@code fastest} the lowest and highest count that the rate limits allow now.
   */
  record Limits(int least, int most, int slowest, int fastest) {}

  static ScalingRate of(int wanted, Limits limits) {
    if (wanted < Math.max(limits.least(), limits.slowest())) {
      return limits.least() < limits.slowest()
          ? new ScalingRate(limits.slowest(), new Condition(TYPE, "True", "ScaleDownLimit",
              "the desired replica count is decreasing faster than the maximum scale rate"))
          : new ScalingRate(limits.least(), new Condition(TYPE, "True", "TooFewReplicas",
              "the desired replica count is less than the minimum replica count"));
    }
    if (wanted > Math.min(limits.most(), limits.fastest())) {
      return limits.most() > limits.fastest()
          ? new ScalingRate(limits.fastest(), new Condition(TYPE, "True", "ScaleUpLimit",
              "the desired replica count is increasing faster than the maximum scale rate"))
          : new ScalingRate(limits.most(), new Condition(TYPE, "True", "TooManyReplicas",
              "the desired replica count is more than the maximum replica count"));
    }
    return new ScalingRate(wanted, new Condition(TYPE, "False", "DesiredWithinRange",
        "the desired count is within the acceptable range"));
  }
}
