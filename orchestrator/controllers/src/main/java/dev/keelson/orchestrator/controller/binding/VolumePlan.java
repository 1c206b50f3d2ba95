package dev.keelson.orchestrator.controller.binding;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.volume.ClaimView;
import dev.keelson.orchestrator.volume.VolumeAnnotations;
import dev.keelson.orchestrator.volume.VolumeView;
import java.util.Optional;

/** Decides what to do with a volume (kubernetes' syncVolume). */
final class VolumePlan {
  private VolumePlan() {}

  /**
   * The next step.
   *
   * @param named the claim that the volume refers to, if it exists
   */
  static VolumeStep of(VolumeView volume, Optional<ObjectNode> named) {
    var owner = volume.claim().path("uid").asText("");
    if (owner.isEmpty()) {
      // Available, or reserved for a claim that has not been received yet.
      return new VolumeStep.Phase("Available");
    }
    var claim = named.filter(each -> Metadata.uid(each).equals(owner)).map(ClaimView::new);
    if (claim.isEmpty()) {
      return released(volume);
    }
    var held = claim.get().volume();
    if (held.isEmpty()) {
      return new VolumeStep.WakeClaim();
    }
    if (held.equals(volume.name())) {
      return new VolumeStep.Phase("Bound");
    }
    return isProvisioned(volume) ? released(volume) : new VolumeStep.Free();
  }

  private static boolean isProvisioned(VolumeView volume) {
    return !VolumeAnnotations.get(volume.object(), VolumeAnnotations.PROVISIONED_BY).isEmpty();
  }

  private static VolumeStep released(VolumeView volume) {
    return switch (volume.object().path("spec").path("persistentVolumeReclaimPolicy").asText("Retain")) {
      case "Recycle" ->
          new VolumeStep.Fail("VolumeFailedRecycle", "No recycler plugin found for the volume!");
      case "Delete" -> isProvisioned(volume) || volume.object().path("spec").has("csi")
          // Its provisioner, or its driver's, sees the phase and deletes it.
          ? new VolumeStep.Phase("Released")
          : new VolumeStep.Fail("VolumeFailedDelete", "error getting deleter volume plugin for volume \""
              + volume.name() + "\": no deletable volume plugin matched");
      default -> new VolumeStep.Phase("Released");
    };
  }
}
