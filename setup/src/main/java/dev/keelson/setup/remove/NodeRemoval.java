package dev.keelson.setup.remove;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.coordination.v1.Lease;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** Deletes a Node and the objects that belong to it. */
final class NodeRemoval {
  private NodeRemoval() {}

  static void delete(ApiClient client, Node node, Consumer<String> progress) {
    var name = node.name();
    client.deleteIfExists(Node.TYPE, ObjectKey.of(name), Deletion.defaults().ifUid(node.uid()));
    deletePodsAndLease(client, name);
    progress.accept("Deleted node " + name);
    // Keep the node's volumes: only their owners know whether the data is still needed.
    for (var volume : client.list(PersistentVolume.TYPE, Selection.ALL)) {
      var allowed = volume.spec().nodeAffinity().required().nodeSelectorTerms().stream()
          .flatMap(term -> Stream.concat(term.matchExpressions().stream(), term.matchFields().stream()))
          .flatMap(requirement -> requirement.values().stream()).toList();
      if (allowed.equals(List.of(name))) {
        progress.accept("Kept volume " + volume.name() + ", whose data is on " + name
            + "; pods that use it stay Pending until you restore or delete its claim");
      }
    }
  }

  /** Controllers would delete these too, but only after a minute, and replacements of pods would wait for that. */
  static void deletePodsAndLease(ApiClient client, String name) {
    for (var pod : Drain.podsOn(client, name)) {
      client.deleteIfExists(Pod.TYPE, ObjectKey.of(pod), Deletion.defaults().graceSeconds(0).ifUid(pod.uid()));
    }
    client.deleteIfExists(Lease.TYPE, new ObjectKey(Drain.LEASE_NAMESPACE, name), Deletion.defaults());
  }
}
