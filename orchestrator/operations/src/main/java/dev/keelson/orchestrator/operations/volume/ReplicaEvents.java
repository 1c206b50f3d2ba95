package dev.keelson.orchestrator.operations.volume;

import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.volume.data.Replicas;

/** Records the changes of a replicated volume as events of its claim. */
record ReplicaEvents(EventRecorder events) {
  void changed(PersistentVolume volume, Replicas before, Replicas after) {
    var reference = volume.spec().claimRef();
    var claim = PersistentVolumeClaim.TYPE.create();
    claim.editMetadata().setNamespace(reference.namespace()).setName(reference.name()).setUid(reference.uid());
    if (!after.primary().equals(before.primary())) {
      events.record(claim, EventType.NORMAL, "ReplicaPromoted", "Node " + after.primary() + " is now the primary");
    }
    for (var copy : after.copies()) {
      var node = copy.node();
      var name = "The copy on node " + node;
      var old = before.copyOn(node);
      if (old.isEmpty()) {
        events.record(claim, EventType.NORMAL, "ReplicaAdded", "Node " + node + " gets a new copy");
      } else if (before.isCurrent(node) && !after.isCurrent(node)) {
        events.record(claim, EventType.WARNING, "ReplicaOutdated", name + " is outdated; only one copy is current");
      } else if (!before.isCurrent(node) && after.isCurrent(node) && !before.isBlank()) {
        events.record(claim, EventType.NORMAL, "ReplicaCurrent", name + " is current");
      }
      var problem = copy.status().problem();
      if (!problem.isEmpty() && old.filter(was -> was.status().problem().equals(problem)).isEmpty()) {
        events.record(claim, EventType.WARNING, "ReplicaFailed", name + " fails: " + problem);
      }
    }
  }
}
