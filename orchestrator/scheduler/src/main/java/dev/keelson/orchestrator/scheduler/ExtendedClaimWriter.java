package dev.keelson.orchestrator.scheduler;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.scheduler.plugin.device.ExtendedClaim;
import dev.keelson.orchestrator.scheduler.snapshot.device.DeviceObjects;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodStatus;
import dev.keelson.orchestrator.types.resource.v1.ResourceClaim;
import dev.keelson.orchestrator.types.resource.v1.ResourceClaimStatus;
import java.util.Optional;

/** Creates the claim for a pod's extended resources, and records it in the pod's status. It is allocated later. */
record ExtendedClaimWriter(ApiClient client, EventRecorder events) {
  /** Whether the caches show that nothing has to be written. */
  static boolean isWritten(Pod pod, Optional<ExtendedClaim> claim, DeviceObjects objects) {
    return claim.map(ExtendedClaim::name).orElse("").equals(recorded(pod))
        && (claim.isEmpty() || objects.resourceClaim(pod.namespace(), claim.get().name()).isPresent());
  }

  private static String recorded(Pod pod) {
    return pod.status().extendedResourceClaimStatus().resourceClaimName();
  }

  /** @param claim empty if the pod no longer needs its claim */
  void write(Pod pod, Optional<ExtendedClaim> claim) {
    try {
      claim.ifPresent(this::create);
      if (record(pod, claim).status().hasExtendedResourceClaimStatus() != claim.isPresent()) {
        warn(pod, "the API server does not support this; it needs --emulated-version=1.36 or later");
      }
      var former = recorded(pod);
      if (!former.isEmpty() && claim.filter(wanted -> wanted.name().equals(former)).isEmpty()) {
        client.find(ResourceClaim.TYPE, new ObjectKey(pod.namespace(), former))
            .ifPresent(found -> delete(found, pod));
      }
    } catch (Refusal | Unreachable failed) {
      if (!(failed instanceof Refusal refusal && refusal.reason() == Reason.CONFLICT)) {
        warn(pod, String.valueOf(failed.getMessage()));
      }
    }
  }

  /** Creates the claim unless it exists. Checks first, because an exhausted quota would hide that it exists. */
  private void create(ExtendedClaim claim) {
    if (client.find(ResourceClaim.TYPE, ObjectKey.of(claim.object())).isEmpty()) {
      client.create(ResourceClaim.TYPE, claim.object().namespace(), claim.object());
    }
  }

  /** Names the claim in this version of the pod only, because a binding that seemed to fail may have succeeded. */
  private Pod record(Pod pod, Optional<ExtendedClaim> claim) {
    var patch = Pod.empty();
    patch.editMetadata().setResourceVersion(pod.metadata().resourceVersion());
    var status = patch.editStatus();
    status.setNull(PodStatus.EXTENDED_RESOURCE_CLAIM_STATUS_FIELD);
    claim.ifPresent(wanted -> status.editExtendedResourceClaimStatus().setResourceClaimName(wanted.name())
        .setRequestMappings(wanted.mappings()));
    return client.patch(Pod.TYPE, ObjectKey.of(pod), Patch.merge(patch).status());
  }

  /** Deletes the pod's former claim. Clears its reservation first, or its finalizer would keep the devices. */
  private void delete(ResourceClaim claim, Pod pod) {
    if (claim.metadata().ownerReferences().stream().anyMatch(owner -> owner.uid().equals(pod.uid()))) {
      if (!claim.status().isEmpty()) {
        client.updateStatus(ResourceClaim.TYPE, claim.setStatus(ResourceClaimStatus.empty()));
      }
      client.deleteIfExists(ResourceClaim.TYPE, ObjectKey.of(claim), Deletion.defaults().ifUid(claim.uid()));
    }
  }

  private void warn(Pod pod, String cause) {
    events.record(pod, EventType.WARNING, "FailedScheduling",
        "Failed to write the ResourceClaim for extended resources: " + cause);
  }
}
