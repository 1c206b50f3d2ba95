package dev.keelson.orchestrator.bootstrap;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.ObjectType;
import java.util.Optional;

/** Reads and writes objects like a client, for the server itself. Implementations are thread-safe. */
public interface ClusterObjects {
  /** Reads the current state of an object from the store. The namespace is empty for cluster scope. */
  Optional<ObjectNode> find(String group, String plural, String namespace, String name);

  default <T extends ApiObject> Optional<T> find(ObjectType<T> type, String namespace, String name) {
    return find(type.group(), type.plural(), namespace, name).map(type::view);
  }

  /** Creates an object; returns false if it exists already. */
  boolean create(String group, String plural, ObjectNode object);

  default <T extends ApiObject> boolean create(ObjectType<T> type, T object) {
    return create(type.group(), type.plural(), object.tree());
  }

  /** Replaces an object; returns false if the stored {@code metadata.resourceVersion} differs from the object's. */
  boolean replace(String group, String plural, ObjectNode object);

  default <T extends ApiObject> boolean replace(ObjectType<T> type, T object) {
    return replace(type.group(), type.plural(), object.tree());
  }
}
