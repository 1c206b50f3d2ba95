package dev.keelson.agent.volume.local;

import dev.keelson.agent.volume.home.Homes;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.storage.v1.StorageClass;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.VolumeClaims;
import dev.keelson.orchestrator.volume.data.LocalStorage;
import dev.keelson.orchestrator.volume.data.Transfer;
import java.io.IOException;
import java.nio.file.Files;

/**
 * Creates and deletes the volumes of one node. Repeated requests have no further effect.
 *
 * @param reader can list volumes
 */
record Provisioner(ApiClient client, ApiClient reader, String node, Homes homes, NodeRoom room, EventRecorder events) {
  /** With a status code from here on, the request may have succeeded all the same. */
  private static final int SERVER_ERRORS = 500;

  /** Makes the storage class, unless it is there; claims get it that name none, unless they get another already. */
  void offer() {
    var classes = client.list(StorageClass.TYPE, Selection.ALL);
    if (classes.stream().noneMatch(LocalVolume::isOwnClass)) {
      boolean usual = classes.stream().noneMatch(LocalVolume::isUsualClass);
      client.createIfAbsent(StorageClass.TYPE, "", LocalVolume.storageClass(usual));
    }
  }

  /** Makes the volume that a claim waits for. */
  void make(PersistentVolumeClaim claim) throws IOException, InterruptedException {
    if (!LocalVolume.isWanted(claim, node)) {
      return;
    }
    var className = VolumeClaims.storageClass(claim);
    if (className.isEmpty()) {
      events.record(claim, EventType.WARNING, "ProvisioningFailed", "the claim has no storage class");
      return;
    }
    var storageClass = client.get(StorageClass.TYPE, ObjectKey.of(className));
    var obstacle = LocalVolume.obstacle(claim, storageClass);
    if (obstacle.isPresent()) {
      events.record(claim, EventType.WARNING, "ProvisioningFailed", obstacle.get());
    } else if (LocalStorage.isSized(storageClass)
        ? room.allocate(() -> create(claim, storageClass)) : create(claim, storageClass)) {
      events.record(claim, EventType.NORMAL, "ProvisioningSucceeded",
          "Successfully provisioned volume " + LocalVolume.name(claim));
    }
  }

  /** The directory comes first, so that no volume is ever without one. */
  private boolean create(PersistentVolumeClaim claim, StorageClass storageClass)
      throws IOException, InterruptedException {
    var name = LocalVolume.name(claim);
    var home = homes.home(name);
    if (reader.list(PersistentVolume.TYPE, Selection.ofFields("metadata.name=" + name)).stream()
        .anyMatch(volume -> volume.name().equals(name))) {
      return false; // if its data is missing, an empty directory would let pods start without it
    }
    boolean fresh = !Files.isDirectory(home);
    homes.create(home, VolumeClaims.requested(claim).value(), LocalStorage.isSized(storageClass));
    try {
      return client.createIfAbsent(PersistentVolume.TYPE, "", LocalVolume.of(claim, storageClass, node, home));
    } catch (Refusal refused) {
      if (fresh && refused.code() < SERVER_ERRORS) {
        homes.delete(home); // nothing refers to it, and the claim may be deleted before the next try
      }
      throw refused;
    }
  }

  /**
   * Deletes a volume whose claim was deleted. Its data is deleted first, because afterwards nothing would refer to it.
   * A move or restore must end before, because it may have renamed the data.
   */
  void delete(PersistentVolume volume) throws IOException, InterruptedException {
    if (PersistentVolumes.nodeToDeleteIt(volume).filter(node::equals).isPresent()
        && Transfer.of(volume).map(Transfer::isFinished).orElse(true)) {
      var key = ObjectKey.of(volume);
      homes.delete(homes.home(key.name()));
      client.deleteIfThere(PersistentVolume.TYPE, key, Deletion.usual().ifUid(volume.uid()));
    }
  }
}
