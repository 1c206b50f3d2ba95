package dev.keelson.orchestrator.client;

import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.ObjectType;

/**
 * A resource as named in paths, and the kind of its objects.
 *
 * @param group empty for the core group
 * @param plural such as {@code pods}
 */
public record ResourceType(String group, String version, String plural, String kind) {
  public static ResourceType of(ObjectType<?> type) {
    return new ResourceType(type.group(), type.version(), type.plural(), type.kind());
  }

  /** As {@code apiVersion} has it. */
  public String apiVersion() {
    return group.isEmpty() ? version : group + "/" + version;
  }

  /** Where the collection is; in all namespaces when {@code namespace} is empty. */
  String path(String namespace) {
    var root = (group.isEmpty() ? "/api/" : "/apis/") + apiVersion();
    return (namespace.isEmpty() ? root : root + "/namespaces/" + namespace) + "/" + plural;
  }

  /** Where an object is. */
  public String path(ObjectKey key) {
    return path(key.namespace()) + "/" + key.name();
  }

  /** {@code deployments.apps}, as messages name it. */
  @Override
  public String toString() {
    return group.isEmpty() ? plural : plural + "." + group;
  }
}
