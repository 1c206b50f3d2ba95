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

  public String apiVersion() {
    return group.isEmpty() ? version : group + "/" + version;
  }

  /** Returns the path of the collection, across all namespaces if {@code namespace} is empty. */
  String path(String namespace) {
    var root = (group.isEmpty() ? "/api/" : "/apis/") + apiVersion();
    return (namespace.isEmpty() ? root : root + "/namespaces/" + namespace) + "/" + plural;
  }

  public String path(ObjectKey key) {
    return path(key.namespace()) + "/" + key.name();
  }

  /** Returns the form used in messages, such as {@code deployments.apps}. */
  @Override
  public String toString() {
    return group.isEmpty() ? plural : plural + "." + group;
  }
}
