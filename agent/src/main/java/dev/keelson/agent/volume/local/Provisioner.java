package dev.keelson.agent.volume.local;

import dev.keelson.agent.linux.OwnedFiles;
import dev.keelson.agent.volume.home.VolumeHomes;
import dev.keelson.base.file.FileSync;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.object.ObjectKey;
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
import java.util.Optional;

/**
 * Creates and deletes the volumes of one node. Repeated requests have no further effect.
 *
 * @param reader a client that can list volumes
 */
record Provisioner(ApiClient client, ApiClient reader, String node, VolumeHomes homes, CapacityPublisher room,
    EventRecorder events) {
  /** With this status code or a higher one, the request may have succeeded all the same. */
  private static final int SERVER_ERRORS = 500;
  /** The directory with an empty file for each sized home whose PersistentVolume may not have been created. */
  private static final String PENDING = ".pending";

  /** Creates the storage class unless it exists, and makes it the default unless there is one. */
  void ensureStorageClass() {
    var classes = client.list(StorageClass.TYPE, Selection.ALL);
    if (classes.stream().noneMatch(LocalVolume::isOwnClass)) {
      boolean isDefault = classes.stream().noneMatch(LocalVolume::isDefaultClass);
      client.createIfAbsent(StorageClass.TYPE, "", LocalVolume.storageClass(isDefault));
    }
  }

  void provision(PersistentVolumeClaim claim) throws IOException, InterruptedException {
    if (!LocalVolume.awaitsVolume(claim, node)) {
      return;
    }
    var className = VolumeClaims.storageClass(claim);
    if (className.isEmpty()) {
      events.record(claim, EventType.WARNING, "ProvisioningFailed", "the claim has no storage class");
      return;
    }
    var storageClass = client.get(StorageClass.TYPE, ObjectKey.of(className));
    var obstacle = LocalVolume.unsupportedReason(claim, storageClass);
    if (obstacle.isPresent()) {
      events.record(claim, EventType.WARNING, "ProvisioningFailed", obstacle.get());
    } else if (LocalStorage.isSized(storageClass)
        ? room.allocate(() -> create(claim, storageClass)) : create(claim, storageClass)) {
      events.record(claim, EventType.NORMAL, "ProvisioningSucceeded",
          "Successfully provisioned volume " + PersistentVolumes.nameFor(claim.uid()));
    }
  }

  /** Creates the directory and then the PersistentVolume, so that no volume is ever without its directory. */
  private boolean create(PersistentVolumeClaim claim, StorageClass storageClass)
      throws IOException, InterruptedException {
    var name = PersistentVolumes.nameFor(claim.uid());
    var home = homes.home(name);
    if (find(name).isPresent()) {
      return false; // if its data is missing, an empty directory would let pods start without it
    }
    boolean fresh = !Files.isDirectory(home);
    var pending = homes.directory().resolve(PENDING, name);
    if (fresh && LocalStorage.isSized(storageClass)) {
      Files.createDirectories(pending.resolveSibling(""));
      FileSync.sync(Files.writeString(pending, ""));
    }
    homes.create(home, VolumeClaims.requested(claim).value(), LocalStorage.isSized(storageClass));
    try {
      if (!client.createIfAbsent(PersistentVolume.TYPE, "", LocalVolume.of(claim, storageClass, node, home))) {
        return false;
      }
      Files.deleteIfExists(pending);
      return true;
    } catch (Refusal refused) {
      if (fresh && refused.code() < SERVER_ERRORS) {
        homes.delete(home); // nothing refers to it, and the claim may be deleted before the next try
      }
      throw refused;
    }
  }

  private Optional<PersistentVolume> find(String name) {
    return reader.list(PersistentVolume.TYPE, Selection.ofFields("metadata.name=" + name)).stream()
        .filter(volume -> volume.name().equals(name)).findAny();
  }

  /** Frees the space that an earlier agent allocated for volumes which it did not get to create. */
  void deleteAbandoned() throws IOException, InterruptedException {
    for (var pending : OwnedFiles.entries(homes.directory().resolve(PENDING))) {
      var name = String.valueOf(pending.getFileName());
      var _ = room.allocate(() -> {
        if (find(name).flatMap(PersistentVolumes::localNode).filter(node::equals).isEmpty()
            && homes.isEmpty(homes.home(name))) {
          homes.delete(homes.home(name));
        }
        return Files.deleteIfExists(pending);
      });
    }
  }

  /**
   * Deletes a volume whose claim was deleted. Its data is deleted first, because afterwards nothing would refer to it.
   * A move or restore must end before, because it may have renamed the data.
   */
  void delete(PersistentVolume volume) throws IOException, InterruptedException {
    if (PersistentVolumes.nodeToDeleteIt(volume).filter(node::equals).isPresent()
        && Transfer.running(volume).isEmpty()) {
      var key = ObjectKey.of(volume);
      homes.delete(homes.home(key.name()));
      client.deleteIfExists(PersistentVolume.TYPE, key, Deletion.defaults().ifUid(volume.uid()));
    }
  }
}
