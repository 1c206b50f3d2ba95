package dev.keelson.orchestrator.controller.binding;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.volume.AzureVolumes;
import dev.keelson.orchestrator.volume.ClaimView;
import dev.keelson.orchestrator.volume.VolumeMatch;
import dev.keelson.orchestrator.volume.VolumeView;
import java.util.Collection;
import java.util.Optional;

/** Decides what to do with a claim (kubernetes' syncUnboundClaim and syncBoundClaim). */
final class ClaimPlan {
  private final ClaimView claim;
  private final Collection<ObjectNode> volumes;
  private final Optional<ObjectNode> storageClass;

  private ClaimPlan(ClaimView claim, Collection<ObjectNode> volumes, Optional<ObjectNode> storageClass) {
    this.claim = claim;
    this.volumes = volumes;
    this.storageClass = storageClass;
  }

  /**
   * The next step.
   *
   * @param storageClass the one that the claim names, if it exists
   */
  static ClaimStep of(ClaimView claim, Collection<ObjectNode> volumes, Optional<ObjectNode> storageClass) {
    var plan = new ClaimPlan(claim, volumes, storageClass);
    if (claim.isBound()) {
      return plan.bound();
    }
    return claim.volume().isEmpty() ? plan.any() : plan.named();
  }

  private Optional<ObjectNode> volume() {
    return volumes.stream().filter(volume -> Metadata.name(volume).equals(claim.volume())).findFirst();
  }

  private ClaimStep bound() {
    if (claim.volume().isEmpty()) {
      return new ClaimStep.Lose(
          "ClaimLost", "Bound claim has lost reference to PersistentVolume. Data on the volume is lost!");
    }
    var volume = volume();
    if (volume.isEmpty()) {
      return new ClaimStep.Lose("ClaimLost", "Bound claim has lost its PersistentVolume. Data on the volume is lost!");
    }
    var view = new VolumeView(volume.get());
    return view.isFree() || view.isFor(claim)
        ? new ClaimStep.Bind(volume.get())
        : new ClaimStep.Lose(
            "ClaimMisbound", "Two claims are bound to the same volume, this one is bound incorrectly");
  }

  /** The user wants this volume and no other. */
  private ClaimStep named() {
    var volume = volume();
    if (volume.isEmpty()) {
      return new ClaimStep.Wait();
    }
    var view = new VolumeView(volume.get());
    if (view.isFor(claim)) {
      return new ClaimStep.Bind(volume.get());
    }
    if (!view.isFree()) {
      return new ClaimStep.Report(EventType.WARNING, "FailedBinding",
          "volume \"" + view.name() + "\" already bound to a different claim.");
    }
    var mismatch = view.mismatch(claim);
    return mismatch.isEmpty() ? new ClaimStep.Bind(volume.get()) : new ClaimStep.Report(EventType.WARNING,
        "VolumeMismatch", "Cannot bind to requested volume \"" + view.name() + "\": " + mismatch);
  }

  private ClaimStep any() {
    var setAside = VolumeMatch.setAside(claim, volumes);
    if (setAside.isPresent()) {
      return new ClaimStep.Bind(setAside.get());
    }
    boolean waitsForPod = storageClass
        .filter(each -> each.path("volumeBindingMode").asText("").equals("WaitForFirstConsumer")).isPresent();
    if (waitsForPod) {
      // The scheduler then chooses one of the existing volumes, and reserves it.
      return claim.selectedNode().isEmpty()
          ? new ClaimStep.Report(EventType.NORMAL, "WaitForFirstConsumer",
              "waiting for first consumer to be created before binding")
          : provision();
    }
    return VolumeMatch.free(claim, volumes).stream().findFirst()
        .map(volume -> (ClaimStep) new ClaimStep.Bind(volume)).orElseGet(this::provision);
  }

  private ClaimStep provision() {
    var name = claim.storageClass();
    if (name.isEmpty()) {
      return new ClaimStep.Report(EventType.NORMAL, "FailedBinding",
          "no persistent volumes available for this claim and no storage class is set");
    }
    if (storageClass.isEmpty()) {
      return failed("storageclass.storage.k8s.io \"" + name + "\" not found");
    }
    var named = storageClass.get().path("provisioner").asText("");
    var provisioner = AzureVolumes.driverReplacing(named).orElse(named);
    // Names of this kind meant plugins inside the controller, of which there are none.
    return provisioner.startsWith("kubernetes.io/")
        ? failed("no volume plugin matched name: " + provisioner) : new ClaimStep.Provision(provisioner);
  }

  private static ClaimStep failed(String why) {
    return new ClaimStep.Report(EventType.WARNING, "ProvisioningFailed", why);
  }
}
