package dev.keelson.orchestrator.controller.deployment;

import dev.keelson.orchestrator.types.apps.v1.ReplicaSet;
import java.util.Comparator;
import java.util.List;

/** Chooses the old ReplicaSets to delete when there are more than {@code revisionHistoryLimit}. */
final class Cleanup {
  private Cleanup() {}

  static List<Step> steps(Rollout rollout) {
    int limit = rollout.deployment().spec().revisionHistoryLimit().orElse(Integer.MAX_VALUE);
    if (limit == Integer.MAX_VALUE) {
      return List.of();
    }
    var kept = rollout.old().stream().filter(set -> !set.isDeleting()).toList();
    return kept.stream()
        .sorted(Comparator.comparingLong(Annotations::revision).thenComparing(ReplicaSets.BY_AGE))
        .limit(Math.max(0, kept.size() - limit))
        .filter(Cleanup::isEmpty)
        .<Step>map(Step.Delete::new)
        .toList();
  }

  /** Whether it has no pods, and its status is up to date. */
  private static boolean isEmpty(ReplicaSet set) {
    return ReplicaSets.replicas(set) == 0 && set.status().replicas() == 0
        && set.status().observedGeneration() >= set.metadata().generation();
  }
}
