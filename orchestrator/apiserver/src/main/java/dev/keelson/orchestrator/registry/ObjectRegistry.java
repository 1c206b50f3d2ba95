package dev.keelson.orchestrator.registry;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Optional;

/**
 * The stored objects of one resource. Callers own the trees that they pass in or get. The result of a write shares the
 * frozen parts of its argument.
 */
public interface ObjectRegistry {
  /**
   * As of now: not older than this call.
   *
   * @param namespace empty for cluster scope
   */
  Optional<ObjectNode> find(String namespace, String name);

  /**
   * The version that is probably the current one, without a request to the store. It is immutable, and good only as
   * the old version of a write, which fails if it is outdated.
   */
  default Optional<ObjectNode> cached(String namespace, String name) {
    return Optional.empty();
  }

  /**
   * Stores a new object.
   *
   * @return the object with its resourceVersion
   * @throws dev.keelson.orchestrator.status.Refusal 409 when there is one of this name
   */
  ObjectNode create(ObjectNode object, Author author);

  /** As the server itself. */
  default ObjectNode create(ObjectNode object) {
    return create(object, Author.SERVER);
  }

  /**
   * Stores the object in place of the old one, if that is still what is stored.
   *
   * @return the object with its resourceVersion; empty when another version is stored
   */
  Optional<ObjectNode> replace(ObjectNode object, ObjectNode old, Author author);

  /** As the server itself. */
  default Optional<ObjectNode> replace(ObjectNode object, ObjectNode old) {
    return replace(object, old, Author.SERVER);
  }

  /**
   * Removes the object, if the old version is still what is stored.
   *
   * @return the object with the revision of its end as resourceVersion; empty when another version is stored
   */
  Optional<ObjectNode> remove(ObjectNode old, Author author);

  /** As the server itself. */
  default Optional<ObjectNode> remove(ObjectNode old) {
    return remove(old, Author.SERVER);
  }

  /** What a write of the object would return, for dry runs. May change the object. */
  default ObjectNode preview(ObjectNode object) {
    return object;
  }

  /** Whether it is stored in a form of before, so that writing it again without a change renews it. */
  default boolean isStale(ObjectNode old) {
    return false;
  }
}
