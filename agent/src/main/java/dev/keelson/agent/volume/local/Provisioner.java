package dev.keelson.agent.volume.local;

import dev.keelson.agent.volume.files.Mounting;
import dev.keelson.agent.volume.files.Permissions;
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
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/**
 * Creates and deletes the volumes of one node. The capacity of a volume is recorded but not enforced, because all
 * volumes share a disk. Repeated requests have no further effect.
 *
 * @param directory where each volume has a directory that is named like it; a real path
 */
record Provisioner(ApiClient client, String node, Path directory, Mounting mounting, EventRecorder events) {
  /** Containers of any user write there, as in an {@code emptyDir}. */
  private static final int EVERYBODY = 0777;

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
  void make(PersistentVolumeClaim claim) throws IOException {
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
    } else if (create(claim, storageClass.hasReclaimPolicy() ? storageClass.reclaimPolicyText() : "Delete")) {
      events.record(claim, EventType.NORMAL, "ProvisioningSucceeded",
          "Successfully provisioned volume " + LocalVolume.name(claim));
    }
  }

  /** The directory comes first, so that no volume is ever without one. */
  private boolean create(PersistentVolumeClaim claim, String reclaim) throws IOException {
    var place = directory.resolve(LocalVolume.name(claim));
    boolean fresh = !Files.isDirectory(place);
    if (fresh) {
      Permissions.makeDirectory(place, EVERYBODY);
    }
    try {
      return client.createIfAbsent(PersistentVolume.TYPE, "", LocalVolume.of(claim, reclaim, node, place));
    } catch (Refusal refused) {
      if (fresh && refused.code() < SERVER_ERRORS) {
        Files.delete(place); // nothing refers to it, and the claim may be deleted before the next try
      }
      throw refused;
    }
  }

  /**
   * Deletes a volume whose claim was deleted. Its data is deleted first, because afterwards nothing would refer to it.
   */
  void delete(PersistentVolume volume) throws IOException {
    if (PersistentVolumes.nodeToDeleteIt(volume).filter(node::equals).isPresent()) {
      var key = ObjectKey.of(volume);
      mounting.delete(directory.resolve(key.name()));
      client.deleteIfThere(PersistentVolume.TYPE, key, Deletion.usual().ifUid(volume.uid()));
    }
  }
}
