package dev.keelson.orchestrator.controller.attach;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.informer.Indexer;
import dev.keelson.orchestrator.client.informer.Informers;
import dev.keelson.orchestrator.controller.pods.OwnerReferences;
import dev.keelson.orchestrator.controller.pods.Pods;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.pod.PodPhase;
import dev.keelson.orchestrator.volume.AzureVolumes;
import dev.keelson.orchestrator.volume.ClaimView;
import dev.keelson.orchestrator.volume.CsiVolume;
import dev.keelson.orchestrator.volume.VolumeView;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Finds the volumes that pods need attached, from the caches. Any thread. */
final class Demands {
  private static final List<String> STATUSES =
      List.of("initContainerStatuses", "containerStatuses", "ephemeralContainerStatuses");

  private final Indexer pods;
  private final Indexer claims;
  private final Indexer volumes;
  private final Indexer drivers;

  /**
   * What the pods of one node need.
   *
   * @param byAttachment by the name of the VolumeAttachment
   * @param complete false if a claim is missing or not bound yet
   */
  record OnNode(Map<String, Demand> byAttachment, boolean complete) {}

  Demands(Informers informers) {
    pods = informers.of(ResourceTypes.PODS);
    claims = informers.of(ResourceTypes.PERSISTENT_VOLUME_CLAIMS);
    volumes = informers.of(ResourceTypes.PERSISTENT_VOLUMES);
    drivers = informers.of(ResourceTypes.CSI_DRIVERS);
  }

  /** The node on which the pod may need attachments; empty if it needs none. Called for every change of a pod. */
  static Optional<String> nodeOf(ObjectNode pod) {
    for (var volume : pod.path("spec").path("volumes")) {
      if (volume.has("persistentVolumeClaim") || volume.has("ephemeral") || AzureVolumes.isAzure(volume)) {
        return Optional.of(Pods.nodeName(pod)).filter(node -> !node.isEmpty() && !isTerminated(pod));
      }
    }
    return Optional.empty();
  }

  private static boolean isTerminated(ObjectNode pod) {
    return PodPhase.isEnded(pod) || (Metadata.isDeleting(pod) && STATUSES.stream()
        .flatMap(field -> pod.path("status").path(field).valueStream()).map(status -> status.path("state"))
        .allMatch(state -> state.has("terminated") || state.has("waiting")));
  }

  /** A driver without a CSIDriver object requires attachments. */
  static boolean requiresAttachment(Optional<ObjectNode> driver) {
    return driver.map(object -> object.path("spec").path("attachRequired").asBoolean(true)).orElse(true);
  }

  OnNode on(String node) {
    var found = new TreeMap<String, Demand>();
    boolean complete = true;
    for (var pod : pods.onNode(node).stream().filter(each -> nodeOf(each).isPresent()).toList()) {
      for (var source : pod.path("spec").path("volumes")) {
        Optional<CsiVolume> volume;
        if (source.has("persistentVolumeClaim") || source.has("ephemeral")) {
          var bound = boundVolume(pod, source);
          complete &= bound.isPresent();
          volume = bound.flatMap(CsiVolume::ofValid);
        } else {
          volume = CsiVolume.inlineValid(source, Metadata.namespace(pod));
        }
        volume.filter(each -> requiresAttachment(drivers.get(ObjectKey.of(each.driver())))).ifPresent(
            each -> found.merge(each.attachmentName(node), new Demand(each, List.of(pod)), Demand::plus));
      }
    }
    return new OnNode(found, complete);
  }

  /** A claim can name any volume; only the volume's reference back to the claim proves that it may be used. */
  private Optional<ObjectNode> boundVolume(ObjectNode pod, JsonNode source) {
    return ClaimView.nameIn(pod, source).flatMap(name -> claims.get(new ObjectKey(Metadata.namespace(pod), name)))
        .filter(claim -> !source.has("ephemeral") || OwnerReferences.controllerUid(claim).equals(Metadata.uid(pod)))
        .map(ClaimView::new).filter(claim -> claim.phase().equals("Bound"))
        .flatMap(claim -> volumes.get(ObjectKey.of(claim.volume()))
            .filter(volume -> new VolumeView(volume).isFor(claim)));
  }

  /** The volume of an attachment; empty if its PersistentVolume is gone. */
  Optional<CsiVolume> volumeOf(Attachment attachment) {
    return CsiVolume.attached(attachment.object(), name -> volumes.get(ObjectKey.of(name)));
  }
}
