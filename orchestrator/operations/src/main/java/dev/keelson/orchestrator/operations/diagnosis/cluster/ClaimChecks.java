package dev.keelson.orchestrator.operations.diagnosis.cluster;

import dev.keelson.orchestrator.operations.diagnosis.finding.Check;
import dev.keelson.orchestrator.operations.diagnosis.finding.Facts;
import dev.keelson.orchestrator.operations.diagnosis.finding.Finding;
import dev.keelson.orchestrator.operations.diagnosis.finding.Phrases;
import dev.keelson.orchestrator.operations.diagnosis.finding.Ref;
import dev.keelson.orchestrator.operations.diagnosis.finding.References;
import dev.keelson.orchestrator.pod.PodPhases;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.core.v1.Event;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaimPhase;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.storage.v1.StorageClass;
import dev.keelson.orchestrator.types.storage.v1.VolumeBindingMode;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.VolumeAnnotations;
import dev.keelson.orchestrator.volume.VolumeClaims;
import dev.keelson.orchestrator.volume.VolumeMatch;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Finds claims that cannot bind, or have lost their volume. */
record ClaimChecks(PersistentVolumeClaim claim, Facts facts) {
  private static final Duration PROVISIONING_GRACE = Duration.ofMinutes(1);
  private static final String STATIC_ONLY = "kubernetes.io/no-provisioner";

  static List<Check<?>> all() {
    return List.of(new Check<>(PersistentVolumeClaim.TYPE,
        claim -> !claim.isDeleting() && claim.status().phase() != PersistentVolumeClaimPhase.BOUND,
        (claim, facts) -> new ClaimChecks(claim, facts).findings()));
  }

  static List<Ref> liveUsers(ApiObject claim, Facts facts) {
    return facts.podsUsing(claim).stream().filter(pod -> !PodPhases.isTerminal(pod))
        .map(pod -> Ref.of(Pod.TYPE, pod)).toList();
  }

  private List<Finding> findings() {
    return cause().map(finding -> finding.relatedTo(liveUsers(claim, facts))).stream().toList();
  }

  private Optional<Finding> cause() {
    var volume = Ref.of(PersistentVolume.TYPE, "", claim.spec().volumeName());
    if (claim.status().phase() == PersistentVolumeClaimPhase.LOST) {
      return Optional.of(error("ClaimLost", "The claim has lost its " + volume + ".",
          "Restore the volume, or delete the claim and create it again without its data.").suspecting(volume));
    }
    if (!volume.name().isEmpty()) {
      return Optional.of(error("NoMatchingVolume", Phrases.withMessage("The claim cannot bind to the " + volume,
          bindingProblem(volume.name())),
          "Provide a free volume of this name that fits, or create the claim again without"
          + " volumeName.").relatedTo(volume).suspecting(volume));
    }
    if (VolumeClaims.wantsDefaultClass(claim)) {
      return Optional.of(error("NoDefaultStorageClass", "The claim names no StorageClass, and none is the default.",
          "Set its storageClassName, or annotate a class with " + VolumeAnnotations.DEFAULT_CLASS.getFirst()
              + "=true."));
    }
    var name = VolumeClaims.storageClass(claim);
    var storageClass = Ref.of(StorageClass.TYPE, "", name);
    return name.isEmpty() ? Optional.of(noVolume())
        : withClass(storageClass).map(finding -> finding.relatedTo(storageClass).suspecting(storageClass));
  }

  private String bindingProblem(String name) {
    return facts.isMissing(PersistentVolume.TYPE, "", name) ? "it does not exist"
        : facts.find(PersistentVolume.TYPE, "", name)
            .map(volume -> PersistentVolumes.isFree(volume) || PersistentVolumes.isFor(volume, claim)
                ? PersistentVolumes.mismatch(volume, claim) : "it belongs to another claim").orElse("");
  }

  /** A user who may not read classes gets the cause from the claim's events. */
  private Optional<Finding> withClass(Ref wanted) {
    if (facts.isMissing(StorageClass.TYPE, "", wanted.name())) {
      return Optional.of(error("MissingStorageClass", "The " + wanted + " does not exist.", "Create the class, or"
          + " create the claim again with an existing one" + References.didYouMean(facts, StorageClass.TYPE, wanted)
          + "."));
    }
    var storageClass = facts.find(StorageClass.TYPE, "", wanted.name()).orElse(StorageClass.ABSENT);
    boolean waitsForPod = storageClass.volumeBindingMode() == VolumeBindingMode.WAIT_FOR_FIRST_CONSUMER
        && VolumeClaims.selectedNode(claim).isEmpty();
    var finding = storageClass.provisioner().equals(STATIC_ONLY)
        ? Optional.of(noVolume()).filter(_ -> !waitsForPod || nothingFits())
        : provisioningFailure().or(() -> waitsForPod ? Optional.empty() : provisionerNotResponding());
    return finding.filter(_ -> !waitsForPod || !liveUsers(claim, facts).isEmpty());
  }

  private boolean nothingFits() {
    return facts.list(PersistentVolume.TYPE, "").filter(volumes -> VolumeMatch.findAvailable(claim, volumes).isEmpty()
        && VolumeMatch.findReserved(claim, volumes).isEmpty()).isPresent();
  }

  private Finding noVolume() {
    var name = VolumeClaims.storageClass(claim);
    return error("NoMatchingVolume", "No free PersistentVolume "
            + (name.isEmpty() ? "without a class" : "of the class " + name) + " fits the claim for "
            + VolumeClaims.requested(claim).text() + " with " + String.join(", ", claim.spec().accessModes().texts())
            + ".", "Create such a volume, or create the claim again with a class that provisions volumes.");
  }

  private Optional<Finding> provisioningFailure() {
    return Reported.lastEvent(claim, "ProvisioningFailed", facts).map(event -> error("ProvisioningFailed",
        Phrases.withMessage("The volume cannot be provisioned", event.message()),
        "Correct the StorageClass, or create the claim again with a class and settings that work."));
  }

  private Optional<Finding> provisionerNotResponding() {
    var provisioner = claim.annotation(VolumeAnnotations.PROVISIONER);
    if (provisioner.isEmpty()) {
      return Optional.empty();
    }
    // The claim may have waited for its first pod for days.
    var requestedAt = Reported.lastEvent(claim, "ExternalProvisioning", facts).flatMap(Event::firstTimestamp)
        .orElseGet(() -> References.creationTime(claim));
    return Optional.of(error("NoProvisioner", "The provisioner " + provisioner + " has not created a volume.",
            "Check that it is installed and running, or create the claim again with another class.")
        .pendingUntil(requestedAt.plus(PROVISIONING_GRACE)));
  }

  private Finding error(String code, String cause, String remedy) {
    return Finding.error(code, Ref.of(PersistentVolumeClaim.TYPE, claim), cause, remedy)
        .pendingUntil(References.graceEnd(claim));
  }
}
