package dev.keelson.orchestrator.controller.deployment;

import dev.keelson.orchestrator.types.apps.v1.Deployment;
import dev.keelson.orchestrator.types.apps.v1.DeploymentStrategyType;
import dev.keelson.orchestrator.value.IntOrString;
import java.math.RoundingMode;

/**
 * The minimum and maximum number of pods during a rollout.
 *
 * @param replicas the desired number of pods
 * @param surge maxSurge as a number of pods
 * @param unavailable maxUnavailable as a number of pods
 */
record Bounds(int replicas, int surge, int unavailable) {
  /** Reads the bounds. Without a rolling update, surge and unavailable are 0. */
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
      // Validation forbids both to be 0, but percentages may round to 0, which would block the rollout.
      unavailable = 1;
    }
    return new Bounds(replicas, surge, Math.min(unavailable, replicas));
  }

  int maxPods() {
    return replicas + surge;
  }

  int minAvailable() {
    return replicas - unavailable;
  }
}
