package dev.keelson.orchestrator.scheduler;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.scheduler.plugin.device.ExtendedClaim;
import dev.keelson.orchestrator.scheduler.snapshot.device.DeviceObjects;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import java.util.Optional;

/** Creates the claim for a pod's extended resources, and records it in the pod's status. It is allocated later. */
record ExtendedClaimWriter(ApiClient client, EventRecorder events) {
  private static final String FIELD = "extendedResourceClaimStatus";

  /** Whether the caches show that nothing has to be written. */
  static boolean isWritten(ObjectNode pod, Optional<ExtendedClaim> claim, DeviceObjects objects) {
    return claim.map(ExtendedClaim::name).orElse("").equals(recorded(pod))
        && (claim.isEmpty() || objects.resourceClaim(Metadata.namespace(pod), claim.get().name()).isPresent());
  }

  private static String recorded(ObjectNode pod) {
    return pod.path("status").path(FIELD).path("resourceClaimName").asText("");
  }

  /** @param claim empty if the pod no longer needs the one that it has */
  void write(ObjectNode pod, Optional<ExtendedClaim> claim) {
    try {
      claim.ifPresent(this::create);
      if (record(pod, claim).path("status").has(FIELD) != claim.isPresent()) {
        warn(pod, "the API server does not support this; it needs --emulated-version=1.36 or later");
      }
      var former = recorded(pod);
      if (!former.isEmpty() && claim.filter(wanted -> wanted.name().equals(former)).isEmpty()) {
        client.find(ResourceTypes.RESOURCE_CLAIMS, new ObjectKey(Metadata.namespace(pod), former))
            .ifPresent(found -> delete(found, pod));
      }
    } catch (Refusal | Unreachable failed) {
      if (!(failed instanceof Refusal refusal && refusal.reason() == Reason.CONFLICT)) {
        warn(pod, String.valueOf(failed.getMessage()));
      }
    }
  }

  /** Looks first, because a quota that the claim has used up would refuse it before the server finds that it exists. */
  private void create(ExtendedClaim claim) {
    if (client.find(ResourceTypes.RESOURCE_CLAIMS, ObjectKey.of(claim.object())).isEmpty()) {
      client.create(ResourceTypes.RESOURCE_CLAIMS, Metadata.namespace(claim.object()), claim.object());
    }
  }

  /** With the pod's version as a precondition, because a binding that seemed to fail may have succeeded. */
  private ObjectNode record(ObjectNode pod, Optional<ExtendedClaim> claim) {
    var patch = JsonNodeFactory.instance.objectNode();
    patch.putObject("metadata").put("resourceVersion", Metadata.resourceVersion(pod));
    var status = patch.putObject("status").putNull(FIELD);
    claim.ifPresent(wanted ->
        status.putObject(FIELD).put("resourceClaimName", wanted.name()).set("requestMappings", wanted.mappings()));
    return client.patch(ResourceTypes.PODS, ObjectKey.of(pod), Patch.merge(patch).status());
  }

  /** While a claim is reserved for a pod that exists, its finalizer would keep the devices. */
  private void delete(ObjectNode claim, ObjectNode pod) {
    if (claim.path("metadata").path("ownerReferences").findValuesAsText("uid").contains(Metadata.uid(pod))) {
      if (!claim.path("status").isEmpty()) {
        claim.putObject("status");
        client.updateStatus(ResourceTypes.RESOURCE_CLAIMS, claim);
      }
      client.deleteIfThere(
          ResourceTypes.RESOURCE_CLAIMS, ObjectKey.of(claim), Deletion.usual().ifUid(Metadata.uid(claim)));
    }
  }

  private void warn(ObjectNode pod, String cause) {
    events.record(pod, EventType.WARNING, "FailedScheduling",
        "Failed to write the ResourceClaim for extended resources: " + cause);
  }
}
