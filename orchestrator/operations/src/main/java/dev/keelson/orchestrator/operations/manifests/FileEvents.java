package dev.keelson.orchestrator.operations.manifests;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.orchestrator.client.apply.Applier.Pruned;
import dev.keelson.orchestrator.client.apply.Inventories;
import dev.keelson.orchestrator.client.apply.ObjectId;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.types.ApiObject;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Reports what happens to a file, as an event and in the log. The events' kind is not a resource of the API. */
record FileEvents(EventRecorder recorder) {
  private static final Logger LOG = LoggerFactory.getLogger(FileEvents.class);
  private static final int NAMED_MAX = 5;

  void reportState(FileState state) {
    switch (state.phase()) {
      case PENDING -> { }
      case APPLIED -> record(state.path(), EventType.NORMAL, "Applied", state.message());
      case SKIPPED -> record(state.path(), EventType.NORMAL, "Skipped", state.message());
      case CONFLICT -> record(state.path(), EventType.WARNING, "Conflict", state.message());
      case FAILED -> record(state.path(), EventType.WARNING, "ApplyFailed", state.message());
      case ORPHANED -> record(state.path(), EventType.WARNING, "Orphaned", state.message());
    }
  }

  /**
   * @param servers the servers whose copies of the file still have some of the objects
   */
  void reportPruning(String path, Map<Pruned, List<ObjectId>> outcomes, List<String> servers) {
    var deleted = outcomes.getOrDefault(Pruned.DELETED, List.of());
    var kept = outcomes.getOrDefault(Pruned.KEPT, List.of());
    if (!servers.isEmpty()) {
      record(path, EventType.NORMAL, "NotPruned",
          "kept the objects that the file still has on " + String.join(", ", servers));
    }
    if (!deleted.isEmpty()) {
      record(path, EventType.NORMAL, "Pruned", "deleted " + names(deleted));
    }
    if (!kept.isEmpty()) {
      record(path, EventType.NORMAL, "NotPruned", "kept " + names(kept) + ": an object is not pruned if it holds data,"
          + " was not created from a manifest, or has the annotation keelson.dev/prune=false");
    }
  }

  static String names(List<ObjectId> ids) {
    return String.join(", ", ids.stream().limit(NAMED_MAX).map(ObjectId::toString).toList())
        + (ids.size() > NAMED_MAX ? " and " + (ids.size() - NAMED_MAX) + " more" : "");
  }

  private void record(String path, EventType type, String reason, String message) {
    var text = path.equals(DirectoryScan.ROOT) ? message : path + ": " + message;
    if (type == EventType.WARNING) {
      LOG.warn("Manifests: {}", text);
    } else {
      LOG.info("Manifests: {}", text);
    }
    var about = ApiObject.of(
        JsonNodeFactory.instance.objectNode().put("apiVersion", "keelson.dev/v1").put("kind", "Manifest"));
    about.editMetadata().setNamespace(Inventories.NAMESPACE).setName(FileInventory.label(path));
    recorder.record(about, type, reason, text);
  }
}
