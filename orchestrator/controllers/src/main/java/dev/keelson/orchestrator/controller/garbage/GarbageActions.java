package dev.keelson.orchestrator.controller.garbage;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.controller.garbage.OwnerGraph.GraphNode;
import dev.keelson.orchestrator.controller.garbage.Step.Policy;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.meta.v1.ObjectMeta;
import dev.keelson.orchestrator.types.meta.v1.OwnerReference;
import dev.keelson.orchestrator.types.meta.v1.PartialObjectMetadata;
import java.util.List;

/**
 * Sends the garbage collector's deletions and patches. A missing object counts as deleted; after a conflict, the object
 * is checked again.
 */
final class GarbageActions {
  private final ApiClient client;

  GarbageActions(ApiClient client) {
    this.client = client;
  }

  void execute(Step step, GraphNode item) {
    switch (step) {
      case Step.Nothing _ -> { }
      case Step.DropOwners(var uids) -> dropOwners(item, uids);
      case Step.Delete(var policy) -> delete(item, policy);
      case Step.DeleteInForeground(var unblock) -> {
        var current = unblock ? unblock(item) : item;
        delete(current, Policy.FOREGROUND);
      }
    }
  }

  /** Removes these owner references, and keeps any that were added meanwhile. */
  void dropOwners(GraphNode item, List<String> uids) {
    var metadata = ObjectMeta.empty();
    for (var uid : uids) {
      var directive = OwnerReference.empty();
      directive.tree().put("$patch", "delete");
      metadata.editOwnerReferences().add(directive.setUid(uid));
    }
    metadata.setUid(item.object().uid());
    try {
      client.patch(item.type(), ObjectKey.of(item.object()), Patch.strategic(body(metadata)));
    } catch (Refusal refusal) {
      if (refusal.reason() == Reason.UNSUPPORTED_MEDIA_TYPE) {
        ignoringNotFound(() -> dropOwnersOfCustom(item, uids));
      } else if (refusal.reason() != Reason.NOT_FOUND || refusal.isUnknownResource()) {
        throw refusal; // if the resource is unknown, the object may exist in another version
      }
    }
  }

  /** Replaces the whole list, with a version precondition: custom resources have no strategic merge patch. */
  private void dropOwnersOfCustom(GraphNode item, List<String> uids) {
    var current = ApiObject.of(client.get(item.type(), ObjectKey.of(item.object())));
    var metadata = ObjectMeta.empty().setUid(item.object().uid())
        .setResourceVersion(current.metadata().resourceVersion());
    var left = metadata.editOwnerReferences();
    current.metadata().ownerReferences().stream()
        .filter(reference -> !uids.contains(reference.uid())).forEach(left::add);
    client.patch(item.type(), ObjectKey.of(item.object()), Patch.merge(body(metadata)));
  }

  void removeFinalizer(GraphNode item, String finalizer) {
    var metadata = ObjectMeta.empty().setResourceVersion(item.object().metadata().resourceVersion())
        .setFinalizers(item.object().metadata().finalizers());
    metadata.editFinalizers().remove(finalizer);
    ignoringNotFound(() -> client.patch(item.type(), ObjectKey.of(item.object()), Patch.merge(body(metadata))));
  }

  private GraphNode unblock(GraphNode item) {
    var metadata = ObjectMeta.empty().setResourceVersion(item.object().metadata().resourceVersion());
    var references = item.object().metadata().copy().ownerReferences();
    references.forEach(reference -> reference.setBlockOwnerDeletion(false));
    metadata.setOwnerReferences(references);
    var patched = client.patch(item.type(), ObjectKey.of(item.object()), Patch.merge(body(metadata)));
    return new GraphNode(item.type(), ApiObject.of(patched));
  }

  /** Deletes only the examined version, so that an owner added since then keeps the object. */
  private void delete(GraphNode item, Policy policy) {
    var deletion = switch (policy) {
      case BACKGROUND -> Deletion.background();
      case FOREGROUND -> Deletion.foreground();
      case ORPHAN -> Deletion.orphan();
    };
    ignoringNotFound(() -> client.delete(item.type(), ObjectKey.of(item.object()), deletion
        .ifUid(item.object().uid()).ifVersion(item.object().metadata().resourceVersion())));
  }

  private static PartialObjectMetadata body(ObjectMeta metadata) {
    return PartialObjectMetadata.empty().setMetadata(metadata);
  }

  private static void ignoringNotFound(Runnable work) {
    try {
      work.run();
    } catch (Refusal refusal) {
      if (refusal.reason() != Reason.NOT_FOUND) {
        throw refusal;
      }
    }
  }
}
