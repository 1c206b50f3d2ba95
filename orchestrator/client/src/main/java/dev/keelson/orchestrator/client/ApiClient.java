package dev.keelson.orchestrator.client;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.ObjectType;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * A client for the Kubernetes API. Thread-safe. Calls block, so call it from virtual threads.
 *
 * <p>The methods that take an {@link ObjectType} are the typed client. They wrap those that take a
 * {@link ResourceType}: the dynamic client, which works on trees of any kind.
 *
 * <p>Every method throws {@link Refusal} when the server returns an error, and {@link Unreachable} when it does not
 * respond.
 */
public interface ApiClient {
  /** The query parameter of {@link #updateInBatch}. Other servers ignore it. */
  String IN_BATCH = "keelsonBatch";

  ObjectNode get(ResourceType type, ObjectKey key);

  default <T extends ApiObject> T get(ObjectType<T> type, ObjectKey key) {
    return type.view(get(ResourceType.of(type), key));
  }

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

  default <T extends ApiObject> Optional<T> find(ObjectType<T> type, ObjectKey key) {
    return find(ResourceType.of(type), key).map(type::view);
  }

  /** Lists all matching objects, fetching as many pages as needed. */
  ListResult list(ResourceType type, Selection selection);

  /**
   * Lists objects for a caller that needs only some of their fields.
   *
   * @param trimming removes unneeded fields before the next page is read, since the full list may not fit in memory
   */
  default ListResult list(ResourceType type, Selection selection, Consumer<ObjectNode> trimming) {
    var page = list(type, selection);
    page.items().forEach(trimming);
    return page;
  }

  /**
   * Lists objects for a cache. An in-process server returns its own frozen trees, without managedFields.
   *
   * @param toCached returns a frozen tree; may change its argument unless that is frozen
   */
  default ListResult listForCache(ResourceType type, Selection selection, UnaryOperator<ObjectNode> toCached) {
    return list(type, selection, object -> {
      var cached = toCached.apply(object);
      object.removeAll().setAll(cached);
    });
  }

  default <T extends ApiObject> List<T> list(ObjectType<T> type, Selection selection) {
    return type.views(list(ResourceType.of(type), selection).items());
  }

  default <T extends ApiObject> List<T> list(ObjectType<T> type, Selection selection, Consumer<? super T> trimming) {
    return type.views(list(ResourceType.of(type), selection, tree -> trimming.accept(type.view(tree))).items());
  }

  /** Creates an object, which needs no apiVersion and kind. */
  ObjectNode create(ResourceType type, String namespace, ObjectNode object);

  default <T extends ApiObject> T create(ObjectType<T> type, String namespace, T object) {
    return type.view(create(ResourceType.of(type), namespace, object.tree()));
  }

  /** Writes the object that its metadata names; the resourceVersion in it is the precondition. */
  ObjectNode update(ResourceType type, ObjectNode object);

  default <T extends ApiObject> T update(ObjectType<T> type, T object) {
    return type.view(update(ResourceType.of(type), object.tree()));
  }

  /** Updates an object. A Keelson server may delay the write by 250 ms, to batch it with others. */
  default <T extends ApiObject> T updateInBatch(ObjectType<T> type, T object) {
    return update(type, object);
  }

  ObjectNode updateStatus(ResourceType type, ObjectNode object);

  default <T extends ApiObject> T updateStatus(ObjectType<T> type, T object) {
    return type.view(updateStatus(ResourceType.of(type), object.tree()));
  }

  ObjectNode patch(ResourceType type, ObjectKey key, Patch patch);

  default <T extends ApiObject> T patch(ObjectType<T> type, ObjectKey key, Patch patch) {
    return type.view(patch(ResourceType.of(type), key, patch));
  }

  /** Patches an object without parsing the result. */
  default void sendPatch(ResourceType type, ObjectKey key, Patch patch) {
    var _ = patch(type, key, patch);
  }

  default void sendPatch(ObjectType<?> type, ObjectKey key, Patch patch) {
    sendPatch(ResourceType.of(type), key, patch);
  }

  void delete(ResourceType type, ObjectKey key, Deletion deletion);

  default void delete(ObjectType<?> type, ObjectKey key, Deletion deletion) {
    delete(ResourceType.of(type), key, deletion);
  }

  /** Returns false if an object of that name already exists. */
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

  default <T extends ApiObject> boolean createIfAbsent(ObjectType<T> type, String namespace, T object) {
    return createIfAbsent(ResourceType.of(type), namespace, object.tree());
  }

  /** Returns false if the object is already gone, or if the deletion's UID precondition fails. */
  default boolean deleteIfExists(ResourceType type, ObjectKey key, Deletion deletion) {
    try {
      delete(type, key, deletion);
      return true;
    } catch (Refusal refusal) {
      // With a version, a conflict may as well mean that the same object has changed.
      boolean uidMismatch = refusal.reason() == Reason.CONFLICT
          && deletion.uid().isPresent() && deletion.resourceVersion().isEmpty();
      if (refusal.reason() == Reason.NOT_FOUND || uidMismatch) {
        return false;
      }
      throw refusal;
    }
  }

  default boolean deleteIfExists(ObjectType<?> type, ObjectKey key, Deletion deletion) {
    return deleteIfExists(ResourceType.of(type), key, deletion);
  }

  /** Posts to a subresource: {@code binding}, {@code eviction}, {@code token}. */
  ObjectNode post(ResourceType type, ObjectKey key, String subresource, ObjectNode body);

  default ApiObject post(ObjectType<?> type, ObjectKey key, String subresource, ApiObject body) {
    return ApiObject.of(post(ResourceType.of(type), key, subresource, body.tree()));
  }

  default <R extends ApiObject> R post(
      ObjectType<?> type, ObjectKey key, String subresource, ApiObject body, ObjectType<R> result) {
    return result.view(post(ResourceType.of(type), key, subresource, body.tree()));
  }

  /** Puts to a subresource other than the status: {@code finalize}, {@code approval}, {@code scale}. */
  ObjectNode put(ResourceType type, ObjectKey key, String subresource, ObjectNode body);

  default ApiObject put(ObjectType<?> type, ObjectKey key, String subresource, ApiObject body) {
    return ApiObject.of(put(ResourceType.of(type), key, subresource, body.tree()));
  }

  /** Reads any path, such as those of discovery. */
  ObjectNode read(String path);

  /** Watches from {@code resourceVersion}. The objects may be frozen, and may lack their managedFields. */
  ChangeStream watch(ResourceType type, Selection selection, String resourceVersion);
}
