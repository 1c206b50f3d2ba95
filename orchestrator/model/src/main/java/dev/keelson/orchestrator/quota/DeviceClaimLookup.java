package dev.keelson.orchestrator.quota;

import dev.keelson.orchestrator.pod.PodClaims;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.meta.v1.OwnerReference;
import dev.keelson.orchestrator.types.resource.v1.DeviceClass;
import dev.keelson.orchestrator.types.resource.v1.ResourceClaim;
import java.util.Optional;
import java.util.function.Function;

/**
 * The other objects that the usage of a ResourceClaim depends on.
 *
 * @param deviceClass finds a DeviceClass by name
 * @param servedPod finds the pod for whose extended resources a scheduler has created a claim. That pod is charged for
 *     the same devices. An owner reference alone is not enough, because any user can set one
 */
public record DeviceClaimLookup(
    Function<String, Optional<DeviceClass>> deviceClass, Function<ResourceClaim, Optional<Pod>> servedPod) {
  /** The owner of a claim that is marked as one for extended resources; {@code pods} finds a pod by its name. */
  public static Optional<Pod> owner(ResourceClaim claim, Function<String, Optional<Pod>> pods) {
    var owner = claim.metadata().ownerReferences().stream().findFirst().orElse(OwnerReference.ABSENT);
    if (!claim.metadata().annotations().containsKey(PodClaims.EXTENDED_ANNOTATION) || !owner.kind().equals("Pod")) {
      return Optional.empty();
    }
    return pods.apply(owner.name()).filter(pod -> pod.uid().equals(owner.uid()));
  }
}
