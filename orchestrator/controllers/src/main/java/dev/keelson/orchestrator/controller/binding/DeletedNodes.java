package dev.keelson.orchestrator.controller.binding;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.client.informer.Indexer;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.volume.ClaimView;
import dev.keelson.orchestrator.volume.VolumeAnnotations;
import dev.keelson.orchestrator.volume.VolumeView;

/** The provisioner of a local volume is the agent of its node. This finishes its work when the node is deleted. */
record DeletedNodes(ApiClient client, Indexer nodes, EventRecorder events) {
  /** Deletes a released volume that no agent is left to delete. Its data stays on the node's disk. */
  void deleteIfAbandoned(ObjectNode volume) {
    var node = new VolumeView(volume).nodeToDeleteIt();
    if (node.isPresent() && !Metadata.isDeleting(volume) && isDeleted(node.get()) && client.deleteIfThere(
        ResourceTypes.PERSISTENT_VOLUMES, ObjectKey.of(volume), Deletion.usual().ifUid(Metadata.uid(volume)))) {
      events.record(volume, EventType.WARNING, "VolumeNodeDeleted", "Deleted the volume, because node \"" + node.get()
          + "\" no longer exists. Its data may still be there in " + volume.at("/spec/local/path").asText());
    }
  }

  /** Lets the scheduler choose again if a claim waits for a volume on a deleted node; returns whether it did. */
  boolean reschedule(ObjectNode claim, String provisioner) {
    var node = new ClaimView(claim).selectedNode();
    if (!provisioner.equals(VolumeAnnotations.LOCAL_PROVISIONER) || node.isEmpty() || !isDeleted(node)) {
      return false;
    }
    var changed = claim.deepCopy();
    Metadata.of(changed).withObjectProperty("annotations").remove(VolumeAnnotations.SELECTED_NODE);
    client.update(ResourceTypes.PERSISTENT_VOLUME_CLAIMS, changed);
    events.record(claim, EventType.WARNING, "ProvisioningFailed", "the selected node \"" + node + "\" does not exist");
    return true;
  }

  /** The cache may not have a new node yet, so the server is asked. The binder may list nodes, but not get them. */
  private boolean isDeleted(String node) {
    return nodes.get(ObjectKey.of(node)).isEmpty() && (!node.matches("[a-z0-9.-]+")
        || client.list(ResourceTypes.NODES, Selection.ofFields("metadata.name=" + node)).items().isEmpty());
  }
}
