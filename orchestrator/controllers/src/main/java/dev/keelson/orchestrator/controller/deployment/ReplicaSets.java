package dev.keelson.orchestrator.controller.deployment;

import dev.keelson.orchestrator.types.apps.v1.ReplicaSet;
import dev.keelson.orchestrator.types.apps.v1.ReplicaSetStatus;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToIntFunction;

/** Helps to count and sort ReplicaSets. */
final class ReplicaSets {
  /** The oldest first. */
  static final Comparator<ReplicaSet> BY_AGE = Comparator
      .<ReplicaSet, Instant>comparing(set -> set.metadata().creationTimestamp().orElse(Instant.EPOCH))
      .thenComparing(ReplicaSet::name);

  private ReplicaSets() {}

  static int replicas(ReplicaSet set) {
    return set.spec().replicas().orElse(1);
  }

  static int replicas(Collection<ReplicaSet> sets) {
    return sets.stream().mapToInt(ReplicaSets::replicas).sum();
  }

  static int sum(Collection<ReplicaSet> sets, ToIntFunction<ReplicaSetStatus> count) {
    return sets.stream().map(ReplicaSet::status).mapToInt(count).sum();
  }

  static int available(ReplicaSet set) {
    return set.status().availableReplicas();
  }

  /** Returns the ReplicaSets that are not scaled to zero. */
  static List<ReplicaSet> active(Collection<ReplicaSet> sets) {
    return sets.stream().filter(set -> replicas(set) > 0).toList();
  }
}
