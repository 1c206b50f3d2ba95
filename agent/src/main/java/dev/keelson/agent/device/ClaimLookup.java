package dev.keelson.agent.device;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.pod.PodClaims;
import dev.keelson.orchestrator.status.Refusal;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** Reads the claims of a pod from the API, and checks that the pod may use them. */
record ClaimLookup(ApiClient client) {
  /** By their names in the pod. */
  Map<String, PreparedClaim> of(ObjectNode pod) throws DeviceFailure {
    var generated = new HashSet<>(Set.of(PodClaims.EXTENDED));
    for (var entry : pod.path("spec").path("resourceClaims")) {
      if (PodClaims.isGenerated(entry)) {
        generated.add(entry.path("name").asText());
        if (PodClaims.status(pod, entry).isEmpty()) {
          throw new DeviceFailure("the ResourceClaim for " + entry.path("name") + " has not been created yet from its"
              + " template " + entry.path("resourceClaimTemplateName").asText());
        }
      }
    }
    var claims = new LinkedHashMap<String, PreparedClaim>();
    for (var named : PodClaims.names(pod).entrySet()) {
      var claim = read(new ObjectKey(Metadata.namespace(pod), named.getValue()));
      check(claim, pod, generated.contains(named.getKey()));
      claims.put(named.getKey(), PreparedClaim.of(claim));
    }
    return claims;
  }

  private ObjectNode read(ObjectKey key) throws DeviceFailure {
    try {
      return client.get(ResourceTypes.RESOURCE_CLAIMS, key);
    } catch (Refusal | Unreachable failed) {
      throw new DeviceFailure("fetch ResourceClaim " + key.name() + ": " + failed.getMessage());
    }
  }

  private static void check(ObjectNode claim, ObjectNode pod, boolean generated) throws DeviceFailure {
    var name = "ResourceClaim " + Metadata.name(claim);
    if (generated && claim.path("metadata").path("ownerReferences").valueStream().noneMatch(
        owner -> owner.path("controller").asBoolean() && owner.path("uid").asText().equals(Metadata.uid(pod)))) {
      throw new DeviceFailure(name + " was not created for this pod (pod is not owner)");
    }
    if (!claim.path("status").has("allocation")) {
      throw new DeviceFailure(name + " is not allocated; the scheduler allocates claims only for pods without"
          + " spec.nodeName");
    }
    if (!PodClaims.isReserved(claim, pod)) {
      throw new DeviceFailure(name + " is not reserved for this pod");
    }
  }
}
