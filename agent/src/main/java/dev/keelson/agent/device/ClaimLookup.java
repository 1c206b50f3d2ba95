package dev.keelson.agent.device;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.pod.PodClaims;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.resource.v1.ResourceClaim;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/** Reads the claims of a pod from the API, and checks that the pod may use them. */
record ClaimLookup(ApiClient client) {
  /** Returns the claims by their names in the pod. */
  Map<String, PreparedClaim> of(Pod pod) throws DeviceFailure {
    var generated = new HashSet<>(Set.of(PodClaims.EXTENDED));
    for (var entry : pod.spec().resourceClaims()) {
      if (PodClaims.isGenerated(entry)) {
        generated.add(entry.name());
        if (PodClaims.status(pod, entry).isEmpty()) {
          throw new DeviceFailure("the ResourceClaim for \"" + entry.name() + "\" has not been created yet from its"
              + " template " + entry.resourceClaimTemplateName().orElse(""));
        }
      }
    }
    var claims = new LinkedHashMap<String, PreparedClaim>();
    for (var named : PodClaims.names(pod).entrySet()) {
      var claim = read(new ObjectKey(pod.namespace(), named.getValue()));
      check(claim, pod, generated.contains(named.getKey()));
      claims.put(named.getKey(), PreparedClaim.of(claim));
    }
    return claims;
  }

  private ResourceClaim read(ObjectKey key) throws DeviceFailure {
    try {
      return client.get(ResourceClaim.TYPE, key);
    } catch (Refusal | Unreachable failed) {
      throw new DeviceFailure("fetch ResourceClaim " + key.name() + ": " + failed.getMessage());
    }
  }

  private static void check(ResourceClaim claim, Pod pod, boolean generated) throws DeviceFailure {
    var name = "ResourceClaim " + claim.name();
    if (generated && claim.metadata().ownerReferences().stream().noneMatch(
        owner -> owner.controller().orElse(false) && owner.uid().equals(pod.uid()))) {
      throw new DeviceFailure(name + " was not created for this pod (pod is not owner)");
    }
    if (!claim.status().hasAllocation()) {
      throw new DeviceFailure(name + " is not allocated; the scheduler allocates claims only for pods without"
          + " spec.nodeName");
    }
    if (!PodClaims.isReserved(claim, pod)) {
      throw new DeviceFailure(name + " is not reserved for this pod");
    }
  }
}
