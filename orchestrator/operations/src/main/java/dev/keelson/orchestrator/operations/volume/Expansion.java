package dev.keelson.orchestrator.operations.volume;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaimPhase;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.VolumeClaims;
import dev.keelson.orchestrator.volume.data.LocalStorage;
import dev.keelson.orchestrator.volume.data.ReplicatedStorage;
import dev.keelson.orchestrator.volume.data.Transfer;
import java.io.IOException;

/** Expands a sized claim: first the disk on its node, then the volume's capacity, then the claim's. Idempotent. */
record Expansion(ApiClient client, Disks disks, EventRecorder events) {
  private static final String STORAGE = "storage";

  /** Grows a volume on its node. */
  interface Disks {
    void grow(String node, String volume, long bytes) throws IOException, InterruptedException;
  }

  static boolean isRequested(PersistentVolumeClaim claim) {
    return claim.status().phase() == PersistentVolumeClaimPhase.BOUND && !claim.spec().volumeName().isEmpty()
        && VolumeClaims.requested(claim).compareTo(claim.status().capacity().getOrZero(STORAGE)) > 0;
  }

  void run(ObjectKey key) throws IOException, InterruptedException {
    var claim = client.find(PersistentVolumeClaim.TYPE, key).filter(Expansion::isRequested);
    var volume = claim.flatMap(wanted -> client.find(PersistentVolume.TYPE, ObjectKey.of(wanted.spec().volumeName()))
        .filter(found -> LocalStorage.isSized(found) && PersistentVolumes.isFor(found, wanted)));
    var node = volume.flatMap(PersistentVolumes::localNode);
    if (node.isPresent()) {
      try {
        expand(claim.orElseThrow(), volume.orElseThrow(), node.get());
      } catch (IOException failed) {
        events.record(claim.orElseThrow(), EventType.WARNING, "VolumeResizeFailed",
            String.valueOf(failed.getMessage()));
        throw failed;
      }
    }
  }

  private void expand(PersistentVolumeClaim claim, PersistentVolume volume, String node)
      throws IOException, InterruptedException {
    if (Transfer.running(volume).isPresent()) {
      throw new IOException("the volume is being moved or restored, and will be expanded afterwards");
    }
    var size = PersistentVolumes.capacity(volume);
    if (VolumeClaims.requested(claim).compareTo(size) > 0) {
      size = VolumeClaims.requested(claim);
    }
    var grown = volume.copy();
    if (ReplicatedStorage.isReplicated(volume)) {
      grown = new ReplicatedClaim(client, ObjectKey.of(claim)).grow(size.value()).copy();
    } else {
      disks.grow(node, volume.name(), size.value());
    }
    grown.editSpec().editCapacity().texts().put(STORAGE, size.text());
    client.update(PersistentVolume.TYPE, grown); // fails if a move has begun meanwhile, with the old size
    var expanded = claim.copy();
    expanded.editStatus().editCapacity().texts().put(STORAGE, size.text());
    client.updateStatus(PersistentVolumeClaim.TYPE, expanded);
    events.record(claim, EventType.NORMAL, "VolumeResizeSuccessful", "Expanded the volume to " + size.text());
  }
}
