package dev.keelson.orchestrator.client;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A client for the Kubernetes API. Calls block, so callers are virtual threads; any number of them at a time.
 *
 * <p>Every method throws {@link Refusal} when the server returns an error, and {@link Unreachable} when it does not
 * respond.
 */
public interface ApiClient {
  ObjectNode get(ResourceType type, ObjectKey key);

  /** Empty if there is no such object. */
  default Optional<ObjectNode> find(ResourceType type, ObjectKey key) {
    try {
      return Optional.of(get(type, key));
    } catch (Refusal refusal) {
      if (refusal.reason() == Reason.NOT_FOUND) {
        return Optional.empty();
      }
      throw refusal;
    }
  }

  /** All of them, whatever their number. */
  ObjectPage list(ResourceType type, Selection selection);

  /**
   * The same for who needs little of each.
   *
   * @param trimming takes the rest away before the next ones are read: all together may not fit in memory
   */
  default ObjectPage list(ResourceType type, Selection selection, Consumer<ObjectNode> trimming) {
    var page = list(type, selection);
    page.items().forEach(trimming);
    return page;
  }

  /**
   * Creates an object.
   *
   * @param object needs no apiVersion and kind
   */
  ObjectNode create(ResourceType type, String namespace, ObjectNode object);

  /** Writes the object that its metadata names; the resourceVersion in it is the precondition. */
  ObjectNode update(ResourceType type, ObjectNode object);

  /** As {@link #update}, of the status alone. */
  ObjectNode updateStatus(ResourceType type, ObjectNode object);

  ObjectNode patch(ResourceType type, ObjectKey key, Patch patch);

  /** As {@link #patch}, for a caller that does not need the result. */
  default void sendPatch(ResourceType type, ObjectKey key, Patch patch) {
    var _ = patch(type, key, patch);
  }

  void delete(ResourceType type, ObjectKey key, Deletion deletion);

  /** False if there is one of that name already. */
  default boolean createIfAbsent(ResourceType type, String namespace, ObjectNode object) {
    try {
      create(type, namespace, object);
      return true;
    } catch (Refusal refusal) {
      if (refusal.reason() == Reason.ALREADY_EXISTS) {
        return false;
      }
      throw refusal;
    }
  }

  /** False if the object has gone already, or if another one has its name now and the deletion names a uid. */
  default boolean deleteIfThere(ResourceType type, ObjectKey key, Deletion deletion) {
    try {
      delete(type, key, deletion);
      return true;
    } catch (Refusal refusal) {
      // With a version, a conflict may as well mean that the same object has changed.
      boolean isAnother = refusal.reason() == Reason.CONFLICT
          && deletion.uid().isPresent() && deletion.resourceVersion().isEmpty();
      if (refusal.reason() == Reason.NOT_FOUND || isAnother) {
        return false;
      }
      throw refusal;
    }
  }

  /** Posts to a subresource: {@code binding}, {@code eviction}, {@code token}. */
  ObjectNode post(ResourceType type, ObjectKey key, String subresource, ObjectNode body);

  /** Puts to a subresource other than the status: {@code finalize}, {@code approval}, {@code scale}. */
  ObjectNode put(ResourceType type, ObjectKey key, String subresource, ObjectNode body);

  /** Reads any path, such as those of discovery. */
  ObjectNode read(String path);

  /** All changes after {@code resourceVersion}. The objects may be frozen, and may lack their managedFields. */
  ChangeStream watch(ResourceType type, Selection selection, String resourceVersion);
}
