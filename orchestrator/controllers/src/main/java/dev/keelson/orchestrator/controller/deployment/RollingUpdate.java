package dev.keelson.orchestrator.controller.deployment;

import dev.keelson.orchestrator.types.apps.v1.ReplicaSet;
import java.util.LinkedHashMap;
import java.util.Map;

/** Sizes ReplicaSets in a rolling update, within maxSurge and maxUnavailable (kubernetes' rolling.go). */
final class RollingUpdate {
  private RollingUpdate() {}

  /**
   * The size of the newest ReplicaSet: as large as the others allow. Pods that an old ReplicaSet still has to delete
   * count too, unlike in Kubernetes, which only counts the specified sizes and has more pods for a moment.
   */
  static int newestSize(Rollout rollout, int size) {
    var bounds = rollout.bounds();
    if (size >= bounds.replicas()) {
      return bounds.replicas();
    }
    int taken = rollout.old().stream()
        .mapToInt(set -> Math.max(ReplicaSets.replicas(set), set.status().replicas()))
        .sum();
    int allowed = bounds.maxPods() - taken - size;
    return size + Math.max(0, Math.min(allowed, bounds.replicas() - size));
  }

  /** Returns the new sizes of the old ReplicaSets that must shrink. */
  static Map<ReplicaSet, Integer> oldSizes(Rollout rollout) {
    var old = ReplicaSets.active(rollout.old());
    int least = rollout.bounds().minAvailable();
    int newestMissing = rollout.newest().map(set -> ReplicaSets.replicas(set) - ReplicaSets.available(set)).orElse(0);
    int maxScaledDown = ReplicaSets.replicas(rollout.all()) - least - newestMissing;
    var sizes = new LinkedHashMap<ReplicaSet, Integer>();
    if (old.isEmpty() || maxScaledDown <= 0) {
      return sizes;
    }
    // Unavailable pods are removed first: otherwise a broken old revision would block the rollout.
    for (var set : old) {
      shrink(sizes, set,
          Math.min(maxScaledDown - scaledDown(sizes), ReplicaSets.replicas(set) - ReplicaSets.available(set)));
    }
    // A set's status lags behind its size, so do not count pods that it is about to delete.
    int spareAvailable = rollout.all().stream()
        .mapToInt(set -> Math.min(ReplicaSets.available(set), ReplicaSets.replicas(set))).sum() - least;
    for (var set : old) {
      int left = sizes.getOrDefault(set, ReplicaSets.replicas(set));
      int count = Math.max(0, Math.min(spareAvailable, left));
      shrink(sizes, set, count);
      spareAvailable -= count;
    }
    return sizes;
  }

  private static int scaledDown(Map<ReplicaSet, Integer> sizes) {
    return sizes.entrySet().stream().mapToInt(entry -> ReplicaSets.replicas(entry.getKey()) - entry.getValue()).sum();
  }

  private static void shrink(Map<ReplicaSet, Integer> sizes, ReplicaSet set, int count) {
    if (count > 0) {
      sizes.merge(set, ReplicaSets.replicas(set) - count, (size, _) -> size - count);
    }
  }
}
