package dev.keelson.orchestrator.controller.binding;

import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.storage.v1.StorageClass;
import dev.keelson.orchestrator.types.storage.v1.VolumeBindingMode;
import dev.keelson.orchestrator.volume.AzureVolumes;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.VolumeClaims;
import dev.keelson.orchestrator.volume.VolumeMatch;
import java.util.Collection;
import java.util.Optional;

/** Decides what to do with a claim (kubernetes' syncUnboundClaim and syncBoundClaim). */
final class ClaimPlan {
  private final PersistentVolumeClaim claim;
  private final Collection<PersistentVolume> volumes;
  private final Optional<StorageClass> storageClass;

  private ClaimPlan(PersistentVolumeClaim claim, Collection<PersistentVolume> volumes,
      Optional<StorageClass> storageClass) {
    this.claim = claim;
    this.volumes = volumes;
    this.storageClass = storageClass;
  }

  /** Returns the next step. {@code storageClass} is the claim's class, if it exists. */
  static ClaimStep of(PersistentVolumeClaim claim, Collection<PersistentVolume> volumes,
      Optional<StorageClass> storageClass) {
    var plan = new ClaimPlan(claim, volumes, storageClass);
    if (VolumeClaims.isBound(claim)) {
      return plan.planBound();
    }
    return claim.spec().volumeName().isEmpty() ? plan.planAnyVolume() : plan.planNamedVolume();
  }

  private Optional<PersistentVolume> volume() {
    return volumes.stream().filter(volume -> volume.name().equals(claim.spec().volumeName())).findFirst();
  }

  private ClaimStep planBound() {
    if (claim.spec().volumeName().isEmpty()) {
      return new ClaimStep.MarkLost(
          "ClaimLost", "Bound claim has lost reference to PersistentVolume. Data on the volume is lost!");
    }
    var volume = volume();
    if (volume.isEmpty()) {
      return new ClaimStep.MarkLost("ClaimLost",
          "Bound claim has lost its PersistentVolume. Data on the volume is lost!");
    }
    return PersistentVolumes.isFree(volume.get()) || PersistentVolumes.isFor(volume.get(), claim)
        ? new ClaimStep.Bind(volume.get())
        : new ClaimStep.MarkLost(
            "ClaimMisbound", "Two claims are bound to the same volume, this one is bound incorrectly");
  }

  private ClaimStep planNamedVolume() {
    var volume = volume();
    if (volume.isEmpty()) {
      return new ClaimStep.Wait();
    }
    if (PersistentVolumes.isFor(volume.get(), claim)) {
      return new ClaimStep.Bind(volume.get());
    }
    if (!PersistentVolumes.isFree(volume.get())) {
      return new ClaimStep.Report(EventType.WARNING, "FailedBinding",
          "volume \"" + claim.spec().volumeName() + "\" already bound to a different claim.");
    }
    var mismatch = PersistentVolumes.mismatch(volume.get(), claim);
    return mismatch.isEmpty() ? new ClaimStep.Bind(volume.get()) : new ClaimStep.Report(EventType.WARNING,
        "VolumeMismatch", "Cannot bind to requested volume \"" + claim.spec().volumeName() + "\": " + mismatch);
  }

  private ClaimStep planAnyVolume() {
    var preBound = VolumeMatch.findReserved(claim, volumes);
    if (preBound.isPresent()) {
      return new ClaimStep.Bind(preBound.get());
    }
    boolean waitsForPod = storageClass
        .filter(each -> each.volumeBindingMode() == VolumeBindingMode.WAIT_FOR_FIRST_CONSUMER).isPresent();
    if (waitsForPod) {
      // The scheduler then chooses one of the existing volumes, and reserves it.
      return VolumeClaims.selectedNode(claim).isEmpty()
          ? new ClaimStep.Report(EventType.NORMAL, "WaitForFirstConsumer",
              "waiting for first consumer to be created before binding")
          : provision();
    }
    return VolumeMatch.findAvailable(claim, volumes).stream().findFirst()
        .map(volume -> (ClaimStep) new ClaimStep.Bind(volume)).orElseGet(this::provision);
  }

  private ClaimStep provision() {
    var name = VolumeClaims.storageClass(claim);
    if (name.isEmpty()) {
      return new ClaimStep.Report(EventType.NORMAL, "FailedBinding",
          "no persistent volumes available for this claim and no storage class is set");
    }
    if (storageClass.isEmpty()) {
      return failed("storageclass.storage.k8s.io \"" + name + "\" not found");
    }
    var named = storageClass.get().provisioner();
    var provisioner = AzureVolumes.driverReplacing(named).orElse(named);
    // This prefix denotes in-tree plugins, which Keelson does not have.
    return provisioner.startsWith("kubernetes.io/")
        ? failed("no volume plugin matched name: " + provisioner) : new ClaimStep.Provision(provisioner);
  }

  private static ClaimStep failed(String cause) {
    return new ClaimStep.Report(EventType.WARNING, "ProvisioningFailed", cause);
  }
}
