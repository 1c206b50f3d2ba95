package dev.keelson.orchestrator.scheduler;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.informer.Indexer;
import dev.keelson.orchestrator.client.informer.Informers;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.scheduler.snapshot.ClusterObjects.Claim;
import dev.keelson.orchestrator.scheduler.snapshot.VolumeFacts.Attachment;
import dev.keelson.orchestrator.scheduler.snapshot.VolumeTopology;
import dev.keelson.orchestrator.volume.ClaimView;
import dev.keelson.orchestrator.volume.CsiVolume;
import dev.keelson.orchestrator.volume.VolumeMatch;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Reads volumes, claims and classes from informers, without volumes that were assigned recently. For the scheduling
 * thread.
 */
final class InformedVolumes {
  private final Indexer claims;
  private final Indexer volumes;
  private final Indexer classes;
  private final Indexer csiNodes;
  private final Indexer drivers;
  private final Indexer capacities;
  private final Indexer attachments;

  /** Volumes that were promised to claims, until that is seen in them. */
  private final Map<String, ObjectKey> promised = new HashMap<>();

  InformedVolumes(Informers informers) {
    claims = informers.of(ResourceTypes.PERSISTENT_VOLUME_CLAIMS);
    volumes = informers.of(ResourceTypes.PERSISTENT_VOLUMES);
    classes = informers.of(ResourceTypes.STORAGE_CLASSES);
    csiNodes = informers.of(ResourceTypes.CSI_NODES);
    drivers = informers.of(ResourceTypes.CSI_DRIVERS);
    capacities = informers.of(ResourceTypes.CSI_STORAGE_CAPACITIES);
    attachments = informers.of(ResourceTypes.VOLUME_ATTACHMENTS);
  }

  Optional<ObjectNode> claimObject(ObjectKey key) {
    return claims.get(key);
  }

  Optional<ObjectNode> volumeObject(String name) {
    return volumes.get(ObjectKey.of(name));
  }

  void reserve(String volume, ObjectKey claim) {
    promised.put(volume, claim);
  }

  /** It was given, or will not be. */
  void settle(ObjectKey claim) {
    promised.values().removeIf(claim::equals);
  }

  Claim claim(ObjectKey key) {
    var found = claims.get(key);
    if (found.isEmpty()) {
      return new Claim.Missing();
    }
    var claim = new ClaimView(found.get());
    if (Metadata.isDeleting(claim.object())) {
      return new Claim.Deleting();
    }
    return switch (claim.phase()) {
      case "Lost" -> new Claim.Lost(claim.volume());
      case "Bound" -> volumes.get(ObjectKey.of(claim.volume()))
          .<Claim>map(volume -> new Claim.Bound(VolumeReader.read(volume))).orElse(new Claim.Lost(claim.volume()));
      default -> classes.get(ObjectKey.of(claim.storageClass()))
          .filter(each -> each.path("volumeBindingMode").asText("").equals("WaitForFirstConsumer"))
          .filter(_ -> claim.volume().isEmpty())
          .<Claim>map(storage -> waiting(key, claim, storage)).orElse(new Claim.Unbound());
    };
  }

  private Claim.Waiting waiting(ObjectKey key, ClaimView claim, ObjectNode storageClass) {
    var setAside = VolumeMatch.setAside(claim, volumes.all());
    var suitable = setAside.isPresent() ? setAside.stream().toList() : VolumeMatch.free(claim, volumes.all());
    var free = suitable.stream().filter(volume -> isFor(key, Metadata.name(volume))).map(VolumeReader::read).toList();
    return new Claim.Waiting(free, VolumeReader.topologies(storageClass),
        VolumeReader.provisioner(storageClass), claim.requested().value(), claim.selectedNode());
  }

  private boolean isFor(ObjectKey claim, String volume) {
    return promised.getOrDefault(volume, claim).equals(claim);
  }

  boolean isExclusive(ObjectKey claim) {
    return claims.get(claim).stream().flatMap(object -> object.path("spec").path("accessModes").valueStream())
        .map(JsonNode::asText).anyMatch("ReadWriteOncePod"::equals);
  }

  /** Binding takes several writes, and the volume's informer may lag. The claim counts all that time. */
  Optional<Attachment> attachment(ObjectKey key) {
    return claims.get(key).map(ClaimView::new).flatMap(claim -> {
      var volume = volumeObject(claim.volume());
      return volume.isPresent() ? VolumeReader.attachment(volume.get())
          : classes.get(ObjectKey.of(claim.storageClass()))
              .map(storageClass -> new Attachment(VolumeReader.provisioner(storageClass), key.toString()));
    });
  }

  Map<String, Integer> attachmentsMax(String node) {
    var most = new HashMap<String, Integer>();
    csiNodes.get(ObjectKey.of(node)).ifPresent(object -> object.path("spec").path("drivers").forEach(driver -> {
      if (driver.path("allocatable").has("count")) {
        most.put(driver.path("name").asText(), driver.path("allocatable").path("count").asInt());
      }
    }));
    return most;
  }

  Set<Attachment> attachedTo(String node) {
    return attachments.onNode(node).stream()
        .flatMap(attachment -> CsiVolume.attached(attachment, this::volumeObject).stream()).map(Attachment::of)
        .collect(Collectors.toSet());
  }

  /** Drivers publish capacities only for the classes that name them, so the provisioner is not translated here. */
  VolumeTopology capacityFor(ObjectKey key) {
    return claims.get(key).map(ClaimView::new)
        .filter(claim -> classes.get(ObjectKey.of(claim.storageClass()))
            .flatMap(storageClass -> drivers.get(ObjectKey.of(storageClass.path("provisioner").asText(""))))
            .filter(driver -> driver.path("spec").path("storageCapacity").asBoolean()).isPresent())
        .map(claim -> VolumeReader.capacity(claim, capacities.all())).orElse(VolumeTopology.EVERYWHERE);
  }
}
