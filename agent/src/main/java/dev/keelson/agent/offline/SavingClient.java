package dev.keelson.agent.offline;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ChangeEvent;
import dev.keelson.orchestrator.client.ChangeStream;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.ListResult;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.authentication.v1.TokenRequest;
import java.util.Optional;
import java.util.function.Consumer;

/** Saves what is read through it, and serves reads from the saved state while the node is offline. Forwards writes. */
record SavingClient(ApiClient api, SavedObjects saved, OfflineSwitch replay) implements ApiClient {
  @Override
  public ObjectNode get(ResourceType type, ObjectKey key) {
    var savedKey = SavedKey.of(type, key);
    var offline = replay.view();
    if (offline.isPresent()) {
      return offline.get().get(type, savedKey);
    }
    if (!SavedReferences.TYPES.contains(type)) {
      return api.get(type, key);
    }
    try {
      var object = api.get(type, key);
      saved.putReference(savedKey, SavedForm.encode(type, object));
      return object;
    } catch (Refusal refused) {
      if (refused.reason() == Reason.NOT_FOUND) {
        saved.putReference(savedKey, new byte[0]);
      }
      throw refused;
    }
  }

  @Override
  public ListResult list(ResourceType type, Selection selection) {
    return replay.view().map(offline -> new ListResult(offline.list(type, selection), ""))
        .orElseGet(() -> api.list(type, selection));
  }

  /** Informers list this way, and then watch. */
  @Override
  public ListResult list(ResourceType type, Selection selection, Consumer<ObjectNode> trimming) {
    var replayed = replay.list(type, selection);
    if (replayed.isPresent()) {
      replayed.get().items().forEach(trimming);
      return replayed.get();
    }
    var page = api.list(type, selection, trimming);
    if (isSaved(type, selection)) {
      saved.replace(type, page.items());
    }
    return page;
  }

  private boolean isSaved(ResourceType type, Selection selection) {
    return type.equals(ResourceTypes.PODS) ? selection.equals(OfflineStart.podsOf(saved.nodeName()))
        : selection.equals(Selection.ALL)
            && (SavedObjects.REQUIRED.contains(type) || type.equals(ResourceTypes.NAMESPACES));
  }

  @Override
  public ChangeStream watch(ResourceType type, Selection selection, String resourceVersion) {
    return replay.watch(type, selection, resourceVersion).orElseGet(() -> {
      var changes = api.watch(type, selection, resourceVersion);
      return isSaved(type, selection) ? new SavingStream(type, changes, saved) : changes;
    });
  }

  private record SavingStream(ResourceType type, ChangeStream changes, SavedObjects saved) implements ChangeStream {
    @Override
    public Optional<ChangeEvent> next() {
      var next = changes.next();
      next.ifPresent(change -> {
        switch (change.type()) {
          case ADDED, MODIFIED -> saved.put(type, change.object());
          case DELETED -> saved.remove(SavedKey.of(type, ObjectKey.of(change.object())));
          case BOOKMARK -> { }
        }
      });
      return next;
    }

    @Override
    public void close() {
      changes.close();
    }
  }

  /** Saves tokens, and serves them offline even if expired: the pod only needs the file, and cannot reach the API. */
  @Override
  public ObjectNode post(ResourceType type, ObjectKey key, String subresource, ObjectNode body) {
    if (!subresource.equals("token")) {
      return api.post(type, key, subresource, body);
    }
    var savedKey = SavedKey.token(TokenRequest.of(body).spec());
    return replay.view().map(offline -> offline.get(ResourceType.of(TokenRequest.TYPE), savedKey)).orElseGet(() -> {
      var token = api.post(type, key, subresource, body);
      saved.putReference(savedKey, SavedForm.encode(token));
      return token;
    });
  }

  @Override
  public ObjectNode create(ResourceType type, String namespace, ObjectNode object) {
    return api.create(type, namespace, object);
  }

  @Override
  public ObjectNode update(ResourceType type, ObjectNode object) {
    return api.update(type, object);
  }

  @Override
  public ObjectNode updateStatus(ResourceType type, ObjectNode object) {
    return api.updateStatus(type, object);
  }

  @Override
  public ObjectNode patch(ResourceType type, ObjectKey key, Patch patch) {
    return api.patch(type, key, patch);
  }

  @Override
  public void delete(ResourceType type, ObjectKey key, Deletion deletion) {
    api.delete(type, key, deletion);
  }

  @Override
  public ObjectNode put(ResourceType type, ObjectKey key, String subresource, ObjectNode body) {
    return api.put(type, key, subresource, body);
  }

  @Override
  public ObjectNode read(String path) {
    return api.read(path);
  }
}
