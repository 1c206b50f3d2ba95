package dev.keelson.orchestrator.controller.binding;

import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumePhase;
import dev.keelson.orchestrator.volume.VolumeAnnotations;
import java.util.Optional;

/** Decides what to do with a volume (kubernetes' syncVolume). */
final class VolumePlan {
  private VolumePlan() {}

  /** Returns the next step. {@code named} is the claim that the volume refers to, if it exists. */
  static VolumeStep of(PersistentVolume volume, Optional<PersistentVolumeClaim> named) {
    var owner = volume.spec().claimRef().uid();
    if (owner.isEmpty()) {
      // Available, or reserved for a claim that has not been received yet.
      return new VolumeStep.Phase(PersistentVolumePhase.AVAILABLE);
    }
    var claim = named.filter(each -> each.uid().equals(owner));
    if (claim.isEmpty()) {
      return released(volume);
    }
    var boundVolumeName = claim.get().spec().volumeName();
    if (boundVolumeName.isEmpty()) {
      return new VolumeStep.AwaitClaim();
    }
    if (boundVolumeName.equals(volume.name())) {
      return new VolumeStep.Phase(PersistentVolumePhase.BOUND);
    }
    return isProvisioned(volume) ? released(volume) : new VolumeStep.Unbind();
  }

  private static boolean isProvisioned(PersistentVolume volume) {
    return !volume.annotation(VolumeAnnotations.PROVISIONED_BY).isEmpty();
  }

  private static VolumeStep released(PersistentVolume volume) {
    return switch (volume.spec().persistentVolumeReclaimPolicy()) {
      case RECYCLE -> new VolumeStep.Fail("VolumeFailedRecycle", "No recycler plugin found for the volume!");
      case DELETE -> isProvisioned(volume) || volume.spec().hasCsi()
          // The external provisioner sees the phase and deletes the volume.
          ? new VolumeStep.Phase(PersistentVolumePhase.RELEASED)
          : new VolumeStep.Fail("VolumeFailedDelete", "error getting deleter volume plugin for volume \""
              + volume.name() + "\": no deletable volume plugin matched");
      default -> new VolumeStep.Phase(PersistentVolumePhase.RELEASED);
    };
  }
}
