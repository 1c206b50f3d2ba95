package dev.keelson.orchestrator.pod;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** The ResourceClaims of a pod, and its place among their consumers. */
public final class PodClaims {
  /** Stands for the claim that a scheduler creates for extended resources. No entry of a pod can have this name. */
  public static final String EXTENDED = "(extended resources)";

  /** Marks the claim that a scheduler creates for extended resources. */
  public static final String EXTENDED_ANNOTATION = "resource.kubernetes.io/extended-resource-claim";

  /** With the name of a DeviceClass, the extended resource that every class provides. */
  public static final String CLASS_RESOURCE = "deviceclass.resource.kubernetes.io/";

  private PodClaims() {}

  public static boolean any(JsonNode pod) {
    return !pod.path("spec").path("resourceClaims").isEmpty() || pod.path("status").has("extendedResourceClaimStatus");
  }

  /** The names of the claims by their names in the pod. Those that have not been generated yet are missing. */
  public static Map<String, String> names(JsonNode pod) {
    var names = new LinkedHashMap<String, String>();
    for (var entry : pod.path("spec").path("resourceClaims")) {
      var name = status(pod, entry).orElse(entry).path("resourceClaimName").asText("");
      if (!name.isEmpty()) {
        names.put(entry.path("name").asText(), name);
      }
    }
    var extended = pod.path("status").path("extendedResourceClaimStatus").path("resourceClaimName").asText("");
    if (!extended.isEmpty()) {
      names.put(EXTENDED, extended);
    }
    return names;
  }

  /** Whether the pod gets this extended resource from a claim, and not from the capacity of its node. */
  public static boolean provide(JsonNode pod, String resource) {
    return pod.path("status").path("extendedResourceClaimStatus").path("requestMappings").valueStream()
        .anyMatch(mapping -> mapping.path("resourceName").asText().equals(resource));
  }

  public static boolean isGenerated(JsonNode entry) {
    return entry.hasNonNull("resourceClaimTemplateName");
  }

  /** What was generated for an entry of {@code spec.resourceClaims}. It has no claim's name if none is needed. */
  public static Optional<JsonNode> status(JsonNode pod, JsonNode entry) {
    return pod.path("status").path("resourceClaimStatuses").valueStream()
        .filter(status -> isGenerated(entry) && status.path("name").equals(entry.path("name"))).findFirst();
  }

  public static boolean isReserved(JsonNode claim, JsonNode pod) {
    return claim.path("status").path("reservedFor").valueStream()
        .anyMatch(consumer -> consumer.path("uid").equals(pod.path("metadata").path("uid")));
  }
}
