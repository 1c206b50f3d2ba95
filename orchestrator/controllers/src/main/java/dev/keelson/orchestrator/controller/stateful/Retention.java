package dev.keelson.orchestrator.controller.stateful;

import dev.keelson.orchestrator.controller.pods.OwnerReferences;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.apps.v1.StatefulSet;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.meta.v1.OwnerReference;
import java.util.ArrayList;
import java.util.Optional;

/** Chooses the owner of claims, and so whether they are deleted with the pod, the set, or never (KEP-1847). */
final class Retention {
  private Retention() {}

  /**
   * Returns the claim with the right owners; empty if they are right already.
   *
   * @param condemned whether the pod is being scaled away
   */
  static Optional<PersistentVolumeClaim> withUpdatedOwners(
      StatefulSet set, Pod pod, boolean condemned, PersistentVolumeClaim claim) {
    var owners = new ArrayList<>(claim.metadata().ownerReferences());
    owners.removeIf(reference -> isOurs(reference, set, pod));
    owner(set, pod, condemned).map(OwnerReferences::controlledBy).ifPresent(owners::add);
    if (owners.equals(claim.metadata().ownerReferences())) {
      return Optional.empty();
    }
    var changed = claim.copy();
    changed.editMetadata().setOwnerReferences(owners).omitEmpty();
    return Optional.of(changed);
  }

  private static boolean isOurs(OwnerReference reference, StatefulSet set, Pod pod) {
    var uid = reference.uid();
    return uid.equals(set.uid()) || uid.equals(pod.uid());
  }

  private static Optional<ApiObject> owner(StatefulSet set, Pod pod, boolean condemned) {
    if (condemned && StatefulSets.deletesClaimsWhenScaled(set)) {
      return Optional.of(pod);
    }
    return StatefulSets.deletesClaims(set) ? Optional.of(set) : Optional.empty();
  }

  /** Whether the claim is deleted with an earlier pod of that name: the new pod waits for a new claim. */
  static boolean isStale(PersistentVolumeClaim claim, String podName) {
    return claim.isDeleting() || claim.metadata().ownerReferences().stream()
        .anyMatch(reference -> reference.kind().equals("Pod") && reference.name().equals(podName));
  }
}
