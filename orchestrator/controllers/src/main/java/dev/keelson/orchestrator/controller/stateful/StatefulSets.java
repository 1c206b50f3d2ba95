package dev.keelson.orchestrator.controller.stateful;

import dev.keelson.orchestrator.types.apps.v1.PodManagementPolicyType;
import dev.keelson.orchestrator.types.apps.v1.StatefulSet;
import dev.keelson.orchestrator.types.apps.v1.StatefulSetUpdateStrategyType;

/** Reads a StatefulSet, for which the API server has set defaults. */
final class StatefulSets {
  private StatefulSets() {}

  static int replicas(StatefulSet set) {
    return set.spec().replicas().orElse(1);
  }

  /** The lowest ordinal. */
  static int start(StatefulSet set) {
    return set.spec().ordinals().start();
  }

  static boolean hasOrdinal(StatefulSet set, int ordinal) {
    return ordinal >= start(set) && ordinal - start(set) < replicas(set);
  }

  /** Whether pods wait for those before them. */
  static boolean isOrdered(StatefulSet set) {
    return set.spec().podManagementPolicy() != PodManagementPolicyType.PARALLEL;
  }

  /** Whether pods are only updated when a user deletes them. */
  static boolean updatesOnDelete(StatefulSet set) {
    return set.spec().updateStrategy().type() == StatefulSetUpdateStrategyType.ON_DELETE;
  }

  /** Returns how many of the lowest ordinals an update skips. */
  static int partition(StatefulSet set) {
    return updatesOnDelete(set) ? 0 : set.spec().updateStrategy().rollingUpdate().partition().orElse(0);
  }

  /** Whether claims are deleted with the set. */
  static boolean deletesClaims(StatefulSet set) {
    return set.spec().persistentVolumeClaimRetentionPolicy().whenDeleted().equals("Delete");
  }

  static boolean deletesClaimsWhenScaled(StatefulSet set) {
    return set.spec().persistentVolumeClaimRetentionPolicy().whenScaled().equals("Delete");
  }
}
