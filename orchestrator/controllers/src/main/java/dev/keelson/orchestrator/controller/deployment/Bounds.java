package dev.keelson.orchestrator.controller.deployment;

import dev.keelson.orchestrator.types.apps.v1.Deployment;
import dev.keelson.orchestrator.types.apps.v1.DeploymentStrategyType;
import dev.keelson.orchestrator.value.IntOrString;
import java.math.RoundingMode;

/**
 * The minimum and maximum number of pods during a rollout.
 *
 * @param replicas how many are wanted
 * @param surge how many there may be beyond that
 * @param unavailable how many of them may be missing
 */
record Bounds(int replicas, int surge, int unavailable) {
  /** Of a Deployment; without a rolling update, no pods beyond or missing. */
  static Bounds of(Deployment deployment) {
    var spec = deployment.spec();
    int replicas = spec.replicas().orElse(1);
    if (spec.strategy().type() != DeploymentStrategyType.ROLLING_UPDATE) {
      return new Bounds(replicas, 0, 0);
    }
    var rolling = spec.strategy().rollingUpdate();
    int surge = rolling.maxSurge().orElse(IntOrString.of(0)).scaled(replicas, RoundingMode.UP);
    int unavailable = rolling.maxUnavailable().orElse(IntOrString.of(0)).scaled(replicas, RoundingMode.DOWN);
    if (surge == 0 && unavailable == 0) {
      // Validation forbids both to be 0, but percentages may round to it: something has to move.
      unavailable = 1;
    }
    return new Bounds(replicas, surge, Math.min(unavailable, replicas));
  }

  int most() {
    return replicas + surge;
  }

  int leastAvailable() {
    return replicas - unavailable;
  }
}
