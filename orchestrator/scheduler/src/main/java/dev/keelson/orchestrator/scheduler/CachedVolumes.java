package dev.keelson.orchestrator.scheduler;

import dev.keelson.orchestrator.client.informer.Informers;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.scheduler.snapshot.ClusterObjects.Claim;
import dev.keelson.orchestrator.scheduler.snapshot.VolumeFacts.Attachment;
import dev.keelson.orchestrator.scheduler.snapshot.VolumeTopology;
import dev.keelson.orchestrator.scheduler.snapshot.node.NodeTerm;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeAccessMode;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.storage.v1.CSIDriver;
import dev.keelson.orchestrator.types.storage.v1.CSINode;
import dev.keelson.orchestrator.types.storage.v1.CSIStorageCapacity;
import dev.keelson.orchestrator.types.storage.v1.StorageClass;
import dev.keelson.orchestrator.types.storage.v1.VolumeAttachment;
import dev.keelson.orchestrator.types.storage.v1.VolumeBindingMode;
import dev.keelson.orchestrator.volume.CsiVolume;
import dev.keelson.orchestrator.volume.VolumeClaims;
import dev.keelson.orchestrator.volume.VolumeMatch;
import dev.keelson.orchestrator.volume.data.LocalStorage;
import dev.keelson.orchestrator.volume.data.ReplicatedStorage;
import dev.keelson.orchestrator.volume.data.Transfer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Reads volumes, claims and classes from informers, without volumes that were assigned recently. Only the worker
 * "scheduler" uses an instance, or the thread of one request for an explanation.
 */
final class CachedVolumes {
  private final Lister<PersistentVolumeClaim> claims;
  private final Lister<PersistentVolume> volumes;
  private final Lister<StorageClass> classes;
  private final Lister<Node> nodes;
  private final Lister<CSINode> csiNodes;
  private final Lister<CSIDriver> drivers;
  private final Lister<CSIStorageCapacity> capacities;
  private final Lister<VolumeAttachment> attachments;

  /** The claim for which each volume is reserved, until the cache shows the binding. */
  private final Map<String, ObjectKey> reservations = new HashMap<>();

  CachedVolumes(Informers informers) {
    claims = informers.of(PersistentVolumeClaim.TYPE);
    volumes = informers.of(PersistentVolume.TYPE);
    classes = informers.of(StorageClass.TYPE);
    nodes = informers.of(Node.TYPE);
    csiNodes = informers.of(CSINode.TYPE);
    drivers = informers.of(CSIDriver.TYPE);
    capacities = informers.of(CSIStorageCapacity.TYPE);
    attachments = informers.of(VolumeAttachment.TYPE);
  }

  Optional<PersistentVolumeClaim> claimObject(ObjectKey key) {
    return claims.get(key);
  }

  Optional<PersistentVolume> volumeObject(String name) {
    return volumes.get(ObjectKey.of(name));
  }

  void reserve(String volume, ObjectKey claim) {
    reservations.put(volume, claim);
  }

  /** Drops a claim's reservation after its binding has completed or failed. */
  void unreserve(ObjectKey claim) {
    reservations.values().removeIf(claim::equals);
  }

  Claim claim(ObjectKey key) {
    var found = claims.get(key);
    if (found.isEmpty()) {
      return new Claim.Missing();
    }
    var claim = found.get();
    if (claim.isDeleting()) {
      return new Claim.Deleting();
    }
    var volumeName = claim.spec().volumeName();
    return switch (claim.status().phase()) {
      case LOST -> new Claim.Lost(volumeName);
      case BOUND -> volumeObject(volumeName)
          .<Claim>map(volume -> Transfer.blocksPods(volume) ? new Claim.Held()
              : new Claim.Bound(VolumeReader.read(volume)))
          .orElse(new Claim.Lost(volumeName));
      default -> classes.get(ObjectKey.of(VolumeClaims.storageClass(claim)))
          .filter(each -> each.volumeBindingMode() == VolumeBindingMode.WAIT_FOR_FIRST_CONSUMER)
          .filter(_ -> volumeName.isEmpty())
          .<Claim>map(storage -> waiting(key, claim, storage)).orElseGet(() -> unbound(claim));
    };
  }

  private Claim unbound(PersistentVolumeClaim claim) {
    return new Claim.Unbound(Optional.of(VolumeClaims.storageClass(claim)).filter(name ->
        !name.isEmpty() && claim.spec().volumeName().isEmpty() && classes.get(ObjectKey.of(name)).isEmpty()));
  }

  private Claim.Waiting waiting(ObjectKey key, PersistentVolumeClaim claim, StorageClass storageClass) {
    var preBound = VolumeMatch.findReserved(claim, volumes.all());
    var suitable = preBound.isPresent() ? preBound.stream().toList() : VolumeMatch.findAvailable(claim, volumes.all());
    var free = suitable.stream().filter(volume -> isFor(key, volume.name())).map(VolumeReader::read).toList();
    var made = ReplicatedStorage.isReplicated(storageClass) ? nodesWithDrbd() : VolumeReader.topologies(storageClass);
    return new Claim.Waiting(free, made, VolumeReader.provisioner(storageClass),
        VolumeClaims.requested(claim).value(), VolumeClaims.selectedNode(claim));
  }

  private VolumeTopology nodesWithDrbd() {
    var names = nodes.all().stream().filter(ReplicatedStorage::canHoldCopy).map(Node::name).toList();
    return names.isEmpty() ? VolumeTopology.NOWHERE : new VolumeTopology(Optional.of(List.of(NodeTerm.named(names))));
  }

  boolean isReplicated(ObjectKey claim) {
    return claims.get(claim).flatMap(found -> volumeObject(found.spec().volumeName()))
        .filter(ReplicatedStorage::isReplicated).isPresent();
  }

  private boolean isFor(ObjectKey claim, String volume) {
    return reservations.getOrDefault(volume, claim).equals(claim);
  }

  boolean isExclusive(ObjectKey claim) {
    return claims.get(claim).stream()
        .anyMatch(object -> object.spec().accessModes().contains(PersistentVolumeAccessMode.READ_WRITE_ONCE_POD));
  }

  /** Returns a claim's attachment. An unbound claim counts too, since binding takes several writes and caches lag. */
  Optional<Attachment> attachment(ObjectKey key) {
    return claims.get(key).flatMap(claim -> {
      var volume = volumeObject(claim.spec().volumeName());
      return volume.isPresent() ? VolumeReader.attachment(volume.get())
          : classes.get(ObjectKey.of(VolumeClaims.storageClass(claim)))
              .map(storageClass -> new Attachment(VolumeReader.provisioner(storageClass), key.toString()));
    });
  }

  Map<String, Integer> attachmentsMax(String node) {
    var limits = new HashMap<String, Integer>();
    csiNodes.get(ObjectKey.of(node)).ifPresent(object -> object.spec().drivers().forEach(driver ->
        driver.allocatable().count().ifPresent(count -> limits.put(driver.name(), count))));
    return limits;
  }

  Set<Attachment> attachedTo(String node) {
    return attachments.onNode(node).stream()
        .flatMap(attachment -> CsiVolume.ofAttachment(attachment, this::volumeObject).stream()).map(Attachment::of)
        .collect(Collectors.toSet());
  }

  /** Drivers publish capacities only for the classes that name them, so the provisioner is not translated here. */
  VolumeTopology capacityFor(ObjectKey key) {
    return claims.get(key)
        .filter(claim -> classes.get(ObjectKey.of(VolumeClaims.storageClass(claim)))
            .flatMap(storageClass -> drivers.get(ObjectKey.of(storageClass.provisioner())))
            .filter(driver -> driver.spec().storageCapacity().orElse(false)).isPresent())
        .map(claim -> VolumeReader.capacity(claim, capacities.all())).orElse(VolumeTopology.EVERYWHERE);
  }

  /** Returns 0 once a node is selected, as it may have deducted the claim. The binder deselects full nodes. */
  long roomNeeded(ObjectKey key) {
    return claims.get(key).filter(claim -> VolumeClaims.selectedNode(claim).isEmpty()
            && classes.get(ObjectKey.of(VolumeClaims.storageClass(claim))).filter(LocalStorage::isSized).isPresent())
        .map(claim -> LocalStorage.allocation(VolumeClaims.requested(claim).value())).orElse(0L);
  }

  long room(String node) {
    return nodes.get(ObjectKey.of(node)).map(LocalStorage::freeBytes).orElse(0L);
  }
}
