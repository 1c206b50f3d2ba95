package dev.keelson.orchestrator.bootstrap;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.ObjectType;
import java.util.Optional;

/** Reads and writes objects like a client, for the server itself. Any thread. */
public interface ClusterObjects {
  /**
   * As of now: not older than this call.
   *
   * @param namespace empty for cluster scope
   */
  Optional<ObjectNode> find(String group, String plural, String namespace, String name);

  default <T extends ApiObject> Optional<T> find(ObjectType<T> type, String namespace, String name) {
    return find(type.group(), type.plural(), namespace, name).map(type::view);
  }

  /** Says false when there is one of this name already. */
  boolean create(String group, String plural, ObjectNode object);

  default <T extends ApiObject> boolean create(ObjectType<T> type, T object) {
    return create(type.group(), type.plural(), object.tree());
  }

  /** Says false when what is stored is not of the {@code metadata.resourceVersion} that this carries. */
  boolean replace(String group, String plural, ObjectNode object);

  default <T extends ApiObject> boolean replace(ObjectType<T> type, T object) {
    return replace(type.group(), type.plural(), object.tree());
  }
}
