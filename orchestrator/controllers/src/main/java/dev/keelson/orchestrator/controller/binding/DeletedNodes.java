package dev.keelson.orchestrator.controller.binding;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.VolumeAnnotations;
import dev.keelson.orchestrator.volume.VolumeClaims;

/** Cleans up local volumes and claims of deleted nodes, whose agents can no longer act as their provisioners. */
record DeletedNodes(ApiClient client, Lister<Node> nodes, EventRecorder events) {
  /** Deletes a released volume that no agent is left to delete. Its data stays on the node's disk. */
  void deleteIfAbandoned(PersistentVolume volume) {
    var node = PersistentVolumes.nodeToDeleteIt(volume);
    if (node.isPresent() && !volume.isDeleting() && isDeleted(node.get()) && client.deleteIfExists(
        PersistentVolume.TYPE, ObjectKey.of(volume), Deletion.defaults().ifUid(volume.uid()))) {
      events.record(volume, EventType.WARNING, "VolumeNodeDeleted", "Deleted the volume, because node \"" + node.get()
          + "\" no longer exists. Its data may still be there in " + volume.spec().local().path());
    }
  }

  /** Lets the scheduler choose again if a claim waits for a volume on a deleted node; returns whether it did. */
  boolean reschedule(PersistentVolumeClaim claim, String provisioner) {
    var node = VolumeClaims.selectedNode(claim);
    if (!provisioner.equals(VolumeAnnotations.LOCAL_PROVISIONER) || node.isEmpty() || !isDeleted(node)) {
      return false;
    }
    var changed = claim.copy();
    changed.editMetadata().editAnnotations().remove(VolumeAnnotations.SELECTED_NODE);
    client.update(PersistentVolumeClaim.TYPE, changed);
    events.record(claim, EventType.WARNING, "ProvisioningFailed", "the selected node \"" + node + "\" does not exist");
    return true;
  }

  /** Confirms with the server, as the cache may lack a new node. The binder may list nodes, but not get them. */
  private boolean isDeleted(String node) {
    return nodes.get(ObjectKey.of(node)).isEmpty() && (!node.matches("[a-z0-9.-]+")
        || client.list(Node.TYPE, Selection.ofFields("metadata.name=" + node)).isEmpty());
  }
}
