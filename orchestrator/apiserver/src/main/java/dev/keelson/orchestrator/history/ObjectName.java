package dev.keelson.orchestrator.history;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.resource.Resource;

/** Names an object, and all earlier ones of the same name. The namespace is empty for cluster scope. */
public record ObjectName(String group, String resource, String namespace, String name) {
  public static ObjectName of(Resource resource, JsonNode object) {
    return new ObjectName(resource.group(), resource.plural(), Metadata.namespace(object), Metadata.name(object));
  }

  /** {@code deployments.apps}. */
  public String qualified() {
    return group.isEmpty() ? resource : resource + "." + group;
  }

  public boolean isNamespace() {
    return group.isEmpty() && resource.equals("namespaces");
  }
}
