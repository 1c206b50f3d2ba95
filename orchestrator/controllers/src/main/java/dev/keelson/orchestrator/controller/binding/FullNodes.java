package dev.keelson.orchestrator.controller.binding;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.storage.v1.StorageClass;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.VolumeAnnotations;
import dev.keelson.orchestrator.volume.VolumeClaims;
import dev.keelson.orchestrator.volume.data.LocalStorage;

/**
 * Returns a claim to the scheduler if its selected node is full. Several claims may be scheduled into the same free
 * space, and agents cannot hand a claim back.
 */
record FullNodes(ApiClient client, Lister<Node> nodes, Lister<StorageClass> classes, EventRecorder events) {
  /** Lets the scheduler choose again if the selected node has no room for a claim; returns whether it did. */
  boolean reschedule(PersistentVolumeClaim claim) {
    if (classes.get(ObjectKey.of(VolumeClaims.storageClass(claim))).filter(LocalStorage::isSized).isEmpty()) {
      return false;
    }
    var name = VolumeClaims.selectedNode(claim);
    long needed = LocalStorage.allocation(VolumeClaims.requested(claim).value());
    // The claim's own volume may have taken the room, and not be in the cache yet.
    if (nodes.get(ObjectKey.of(name)).filter(node -> LocalStorage.freeBytes(node) < needed).isEmpty()
        || client.find(PersistentVolume.TYPE, ObjectKey.of(PersistentVolumes.nameFor(claim.uid()))).isPresent()) {
      return false;
    }
    var changed = claim.copy();
    changed.editMetadata().editAnnotations().remove(VolumeAnnotations.SELECTED_NODE);
    client.update(PersistentVolumeClaim.TYPE, changed);
    events.record(claim, EventType.WARNING, "ProvisioningFailed",
        "the selected node \"" + name + "\" has no room for the volume; the scheduler will choose again");
    return true;
  }
}
