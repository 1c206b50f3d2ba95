package dev.keelson.orchestrator.controller.daemon;

import dev.keelson.orchestrator.types.apps.v1.DaemonSet;
import dev.keelson.orchestrator.types.apps.v1.DaemonSetUpdateStrategyType;
import dev.keelson.orchestrator.value.IntOrString;
import java.math.RoundingMode;
import java.util.Optional;

/** Reads a DaemonSet, for which the API server has set defaults. */
final class DaemonSets {
  private DaemonSets() {}

  /** Whether pods are only updated when a user deletes them. */
  static boolean updatesOnDelete(DaemonSet set) {
    return set.spec().updateStrategy().type() == DaemonSetUpdateStrategyType.ON_DELETE;
  }

  /** How many nodes may have a second pod during an update. */
  static int maxSurge(DaemonSet set, int desired) {
    return updatesOnDelete(set) ? 0 : scaled(set.spec().updateStrategy().rollingUpdate().maxSurge(), desired);
  }

  /** How many nodes may be without a pod during an update; one if both limits are zero. */
  static int maxUnavailable(DaemonSet set, int desired) {
    int unavailable = scaled(set.spec().updateStrategy().rollingUpdate().maxUnavailable(), desired);
    return unavailable == 0 && maxSurge(set, desired) == 0 ? 1 : unavailable;
  }

  private static int scaled(Optional<IntOrString> value, int desired) {
    return value.orElse(IntOrString.of(0)).scaled(desired, RoundingMode.UP);
  }
}
