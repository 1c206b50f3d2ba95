package dev.keelson.orchestrator.controller.autoscale;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.value.Quantity;

/** How far a metric may be below and above its target, as a fraction of the target, before an autoscaler acts. */
record Tolerance(double down, double up) {
  /** kube-controller-manager's --horizontal-pod-autoscaler-tolerance. */
  static final Tolerance USUAL = new Tolerance(0.1, 0.1);

  static Tolerance of(JsonNode autoscaler) {
    var behavior = autoscaler.path("spec").path("behavior");
    return new Tolerance(read(behavior.path("scaleDown"), USUAL.down), read(behavior.path("scaleUp"), USUAL.up));
  }

  private static double read(JsonNode rules, double usual) {
    return rules.hasNonNull("tolerance")
        ? Quantity.parse(rules.path("tolerance").asText()).amount().doubleValue() : usual;
  }

  /** @param ratio of the metric to its target */
  boolean admits(double ratio) {
    return 1 - down <= ratio && ratio <= 1 + up;
  }
}
