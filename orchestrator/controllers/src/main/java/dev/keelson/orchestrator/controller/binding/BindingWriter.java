package dev.keelson.orchestrator.controller.binding;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.types.core.v1.ObjectReference;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaimPhase;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaimStatus;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumePhase;
import dev.keelson.orchestrator.value.InvalidValue;
import dev.keelson.orchestrator.value.Quantity;
import dev.keelson.orchestrator.volume.AttributesClasses;
import dev.keelson.orchestrator.volume.VolumeAnnotations;
import java.util.Optional;
import java.util.function.Consumer;

/** Writes a binding: first the volume's claimRef, then the claim's volumeName. Skips completed steps. */
final class BindingWriter {
  private final ApiClient client;

  BindingWriter(ApiClient client) {
    this.client = client;
  }

  void bind(PersistentVolume volume, PersistentVolumeClaim claim) {
    var reserved = reserve(volume, claim);
    updatePhase(reserved, PersistentVolumePhase.BOUND, "");
    bindClaim(claim, reserved);
  }

  /** Sets the volume's claimRef, after which no other claim can bind it. */
  private PersistentVolume reserve(PersistentVolume volume, PersistentVolumeClaim claim) {
    var claimRef = volume.spec().claimRef();
    if (claimRef.uid().equals(claim.uid())) {
      return volume;
    }
    var reserved = volume.copy();
    if (!claimRef.isPresent()) {
      VolumeAnnotations.put(reserved, VolumeAnnotations.BOUND_BY_CONTROLLER, "yes");
    }
    reserved.editSpec().setClaimRef(ObjectReference.empty().setKind("PersistentVolumeClaim")
        .setNamespace(claim.namespace()).setName(claim.name()).setUid(claim.uid())
        .setApiVersion("v1").setResourceVersion(claim.metadata().resourceVersion()));
    return client.update(PersistentVolume.TYPE, reserved);
  }

  /** Makes the volume available again. A claimRef that a user set keeps its name and loses only the UID. */
  void unbind(PersistentVolume volume) {
    var free = volume.copy();
    var annotations = free.editMetadata().editAnnotations();
    if (annotations.remove(VolumeAnnotations.BOUND_BY_CONTROLLER) == null) {
      free.editSpec().editClaimRef().removeUid();
    } else {
      free.editSpec().removeClaimRef();
    }
    updatePhase(client.update(PersistentVolume.TYPE, free), PersistentVolumePhase.AVAILABLE, "");
  }

  void updatePhase(PersistentVolume volume, PersistentVolumePhase phase, String message) {
    var changed = volume.copy();
    changed.editStatus().setPhase(phase).setMessage(message).omitEmpty();
    if (!changed.equals(volume)) {
      client.updateStatus(PersistentVolume.TYPE, changed);
    }
  }

  private void bindClaim(PersistentVolumeClaim claim, PersistentVolume volume) {
    var updated = claim.copy();
    var spec = updated.editSpec();
    if (spec.volumeName().isEmpty()) {
      spec.setVolumeName(volume.name());
      VolumeAnnotations.put(updated, VolumeAnnotations.BOUND_BY_CONTROLLER, "yes");
    }
    VolumeAnnotations.put(updated, VolumeAnnotations.BIND_COMPLETED, "yes");
    markBound(updated.equals(claim) ? claim : client.update(PersistentVolumeClaim.TYPE, updated), volume);
  }

  /** Capacity and attributes class are only written once; the driver's resizer updates them later. */
  private void markBound(PersistentVolumeClaim claim, PersistentVolume volume) {
    if (claim.status().phase() != PersistentVolumeClaimPhase.BOUND) {
      updatePhase(claim, PersistentVolumeClaimPhase.BOUND, status -> {
        status.setAccessModes(volume.spec().accessModes());
        status.setCapacity(volume.spec().capacity());
        fileSystemSize(volume).ifPresent(size -> status.editCapacity().texts().put("storage", size));
        if (!AttributesClasses.inSpec(volume).isEmpty()) {
          status.setCurrentVolumeAttributesClassName(AttributesClasses.inSpec(volume));
        }
      });
    }
  }

  /** Returns the size before a pending expansion. Reporting it makes the next node to mount the volume finish that. */
  private static Optional<String> fileSystemSize(PersistentVolume volume) {
    var size = volume.annotation(VolumeAnnotations.PRE_RESIZE_CAPACITY);
    try {
      return size.isEmpty() ? Optional.empty() : Optional.of(Quantity.canonical(size));
    } catch (InvalidValue _) {
      return Optional.empty();
    }
  }

  void updatePhase(PersistentVolumeClaim claim, PersistentVolumeClaimPhase phase,
      Consumer<PersistentVolumeClaimStatus> statusEdit) {
    var changed = claim.copy();
    statusEdit.accept(changed.editStatus().setPhase(phase));
    if (!changed.equals(claim)) {
      client.updateStatus(PersistentVolumeClaim.TYPE, changed);
    }
  }
}
