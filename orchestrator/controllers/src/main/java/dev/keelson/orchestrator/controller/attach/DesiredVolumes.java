package dev.keelson.orchestrator.controller.attach;

import dev.keelson.orchestrator.client.informer.Informers;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.pods.OwnerReferences;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.pod.PodPhases;
import dev.keelson.orchestrator.types.core.v1.ContainerStatus;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaimPhase;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.Volume;
import dev.keelson.orchestrator.types.storage.v1.CSIDriver;
import dev.keelson.orchestrator.types.storage.v1.VolumeAttachment;
import dev.keelson.orchestrator.volume.AzureVolumes;
import dev.keelson.orchestrator.volume.CsiVolume;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.VolumeClaims;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Finds the volumes that pods need attached, from the caches. Thread-safe. */
final class DesiredVolumes {
  private final Lister<Pod> pods;
  private final Lister<PersistentVolumeClaim> claims;
  private final Lister<PersistentVolume> volumes;
  private final Lister<CSIDriver> drivers;

  /**
   * What the pods of one node need.
   *
   * @param byAttachment the needed volumes, by VolumeAttachment name
   * @param complete false if a claim is missing or not bound yet
   */
  record OnNode(Map<String, DesiredVolume> byAttachment, boolean complete) {}

  DesiredVolumes(Informers informers) {
    pods = informers.of(Pod.TYPE);
    claims = informers.of(PersistentVolumeClaim.TYPE);
    volumes = informers.of(PersistentVolume.TYPE);
    drivers = informers.of(CSIDriver.TYPE);
  }

  /** The node on which the pod may need attachments; empty if it needs none. Called for every change of a pod. */
  static Optional<String> nodeOf(Pod pod) {
    for (var volume : pod.spec().volumes()) {
      if (volume.hasPersistentVolumeClaim() || volume.hasEphemeral() || AzureVolumes.isAzure(volume)) {
        return Optional.of(pod.spec().nodeName()).filter(node -> !node.isEmpty() && !isTerminated(pod));
      }
    }
    return Optional.empty();
  }

  private static boolean isTerminated(Pod pod) {
    var status = pod.status();
    return PodPhases.isTerminal(pod) || (pod.isDeleting()
        && Stream.of(status.initContainerStatuses(), status.containerStatuses(), status.ephemeralContainerStatuses())
            .flatMap(List::stream).map(ContainerStatus::state)
            .allMatch(state -> state.hasTerminated() || state.hasWaiting()));
  }

  /** A driver without a CSIDriver object requires attachments. */
  static boolean requiresAttachment(Optional<CSIDriver> driver) {
    return driver.flatMap(object -> object.spec().attachRequired()).orElse(true);
  }

  OnNode on(String node) {
    var found = new TreeMap<String, DesiredVolume>();
    boolean complete = true;
    for (var pod : pods.onNode(node).stream().filter(each -> nodeOf(each).isPresent()).toList()) {
      for (var source : pod.spec().volumes()) {
        Optional<CsiVolume> volume;
        if (source.hasPersistentVolumeClaim() || source.hasEphemeral()) {
          var bound = boundVolume(pod, source);
          complete &= bound.isPresent();
          volume = bound.flatMap(CsiVolume::ofIfValid);
        } else {
          volume = CsiVolume.inlineIfValid(source, pod.namespace());
        }
        volume.filter(each -> requiresAttachment(drivers.get(ObjectKey.of(each.driver())))).ifPresent(
            each -> found.merge(each.attachmentName(node), new DesiredVolume(each, List.of(pod)), DesiredVolume::plus));
      }
    }
    return new OnNode(found, complete);
  }

  /** A claim can name any volume; only the volume's reference back to the claim proves that it may be used. */
  private Optional<PersistentVolume> boundVolume(Pod pod, Volume source) {
    return VolumeClaims.nameIn(pod, source).flatMap(name -> claims.get(new ObjectKey(pod.namespace(), name)))
        .filter(claim -> !source.hasEphemeral() || OwnerReferences.controllerUid(claim).equals(pod.uid()))
        .filter(claim -> claim.status().phase() == PersistentVolumeClaimPhase.BOUND)
        .flatMap(claim -> volumes.get(ObjectKey.of(claim.spec().volumeName()))
            .filter(volume -> PersistentVolumes.isFor(volume, claim)));
  }

  /** The volume of an attachment; empty if its PersistentVolume is gone. */
  Optional<CsiVolume> volumeOf(VolumeAttachment attachment) {
    return CsiVolume.ofAttachment(attachment, name -> volumes.get(ObjectKey.of(name)));
  }
}
