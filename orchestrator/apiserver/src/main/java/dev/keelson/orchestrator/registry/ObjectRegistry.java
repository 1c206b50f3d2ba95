package dev.keelson.orchestrator.registry;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;

/**
 * The stored objects of one resource. Callers own the trees that they pass in or get. The result of a write is a copy
 * of its argument, except for immutable subtrees, which both share.
 */
public interface ObjectRegistry {
  /** Reads an object with a linearizable read. {@code namespace} is empty for cluster scope. */
  Optional<ObjectNode> find(String namespace, String name);

  /**
   * Returns the cached version, without a request to the store. It is immutable and may be outdated, so use it only as
   * the old version of a write. That write fails if the version is outdated.
   */
  default Optional<ObjectNode> cached(String namespace, String name) {
    return Optional.empty();
  }

  /**
   * Stores a new object.
   *
   * @return the object with its resourceVersion
   * @throws dev.keelson.orchestrator.status.Refusal 409 if the name exists
   */
  ObjectNode create(ObjectNode object, Author author);

  /** Writes with the server itself as the author. */
  default ObjectNode create(ObjectNode object) {
    return create(object, Author.SERVER);
  }

  /**
   * Stores the object in place of the old one, if that is still what is stored.
   *
   * @return the object with its resourceVersion; empty when another version is stored
   */
  Optional<ObjectNode> replace(ObjectNode object, ObjectNode old, Author author);

  /** Writes with the server itself as the author. */
  default Optional<ObjectNode> replace(ObjectNode object, ObjectNode old) {
    return replace(object, old, Author.SERVER);
  }

  /**
   * Removes the object, if the old version is still what is stored.
   *
   * @return the object with the revision of the deletion as resourceVersion; empty when another version is stored
   */
  Optional<ObjectNode> remove(ObjectNode old, Author author);

  /** Writes with the server itself as the author. */
  default Optional<ObjectNode> remove(ObjectNode old) {
    return remove(old, Author.SERVER);
  }

  /** Returns what a write of the object would return, for dry runs. May modify the object. */
  default ObjectNode preview(ObjectNode object) {
    return object;
  }

  /** Whether it is stored in an outdated form, such as with an old key, so that even a no-op update must write it. */
  default boolean isStale(ObjectNode old) {
    return false;
  }
}
