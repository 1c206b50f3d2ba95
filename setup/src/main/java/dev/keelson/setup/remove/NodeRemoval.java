package dev.keelson.setup.remove;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.object.Metadata;
import java.util.function.Consumer;

/** Deletes a Node and the objects that belong to it. */
final class NodeRemoval {
  private NodeRemoval() {}

  static void delete(ApiClient client, ObjectNode node, Consumer<String> progress) {
    var name = Metadata.name(node);
    client.deleteIfThere(ResourceTypes.NODES, ObjectKey.of(name), Deletion.usual().ifUid(Metadata.uid(node)));
    deleteRemains(client, name);
    progress.accept("Deleted node " + name);
    // Only their owners know whether the data is still needed, or will be copied off the disk.
    for (var volume : client.list(ResourceTypes.PERSISTENT_VOLUMES, Selection.ALL).items()) {
      var allowed = volume.at("/spec/nodeAffinity").findValues("values");
      if (allowed.size() == 1 && allowed.getFirst().size() == 1 && allowed.getFirst().path(0).asText().equals(name)) {
        progress.accept("Kept volume " + ObjectKey.of(volume).name() + ", whose data is on " + name
            + "; pods that use it stay Pending until you delete its claim");
      }
    }
  }

  /** Controllers would delete these too, but only after a minute, and replacements of pods would wait for that. */
  static void deleteRemains(ApiClient client, String name) {
    for (var pod : Drain.podsOn(client, name)) {
      client.deleteIfThere(
          ResourceTypes.PODS, ObjectKey.of(pod), Deletion.usual().graceSeconds(0).ifUid(Metadata.uid(pod)));
    }
    client.deleteIfThere(ResourceTypes.LEASES, new ObjectKey(Drain.LEASES, name), Deletion.usual());
  }
}
