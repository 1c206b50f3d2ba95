package dev.keelson.orchestrator.pod;

import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodResourceClaim;
import dev.keelson.orchestrator.types.core.v1.PodResourceClaimStatus;
import dev.keelson.orchestrator.types.resource.v1.ResourceClaim;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Finds the ResourceClaims of a pod, and whether they are reserved for it. */
public final class PodClaims {
  /** Stands for the claim that a scheduler creates for extended resources. No entry of a pod can have this name. */
  public static final String EXTENDED = "(extended resources)";

  /** Marks the claim that a scheduler creates for extended resources. */
  public static final String EXTENDED_ANNOTATION = "resource.kubernetes.io/extended-resource-claim";

  /** The prefix of the extended resource that every DeviceClass provides. */
  public static final String CLASS_RESOURCE = "deviceclass.resource.kubernetes.io/";

  private PodClaims() {}

  public static boolean hasClaims(Pod pod) {
    return !pod.spec().resourceClaims().isEmpty() || pod.status().hasExtendedResourceClaimStatus();
  }

  /** The names of the claims by their names in the pod. Those that have not been generated yet are missing. */
  public static Map<String, String> names(Pod pod) {
    var names = new LinkedHashMap<String, String>();
    for (var entry : pod.spec().resourceClaims()) {
      var name = status(pod, entry).map(PodResourceClaimStatus::resourceClaimName)
          .orElseGet(entry::resourceClaimName).orElse("");
      if (!name.isEmpty()) {
        names.put(entry.name(), name);
      }
    }
    var extended = pod.status().extendedResourceClaimStatus().resourceClaimName();
    if (!extended.isEmpty()) {
      names.put(EXTENDED, extended);
    }
    return names;
  }

  /** Whether the pod gets this extended resource from a claim, and not from the capacity of its node. */
  public static boolean providesResource(Pod pod, String resource) {
    return pod.status().extendedResourceClaimStatus().requestMappings().stream()
        .anyMatch(mapping -> mapping.resourceName().equals(resource));
  }

  public static boolean isGenerated(PodResourceClaim entry) {
    return entry.hasResourceClaimTemplateName();
  }

  /** Returns the status of a templated entry of {@code spec.resourceClaims}. It names no claim if none is needed. */
  public static Optional<PodResourceClaimStatus> status(Pod pod, PodResourceClaim entry) {
    return isGenerated(entry) ? pod.status().resourceClaimStatuses().find(entry.name()) : Optional.empty();
  }

  public static boolean isReserved(ResourceClaim claim, Pod pod) {
    return claim.status().reservedFor().stream().anyMatch(consumer -> consumer.uid().equals(pod.uid()));
  }
}
