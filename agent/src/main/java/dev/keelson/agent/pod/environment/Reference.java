package dev.keelson.agent.pod.environment;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.object.Metadata;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * An object that a pod refers to.
 *
 * @param key with an empty name for all objects of a namespace
 */
record Reference(ResourceType type, ObjectKey key) {
  /** What the containers of a pod need to start, apart from its volumes. */
  static Set<Reference> allOf(ObjectNode pod) {
    var namespace = Metadata.namespace(pod);
    var spec = pod.path("spec");
    var all = new HashSet<Reference>();
    all.add(new Reference(ResourceTypes.SERVICES, Environment.API_SERVICE));
    if (spec.path("enableServiceLinks").asBoolean(true)) {
      all.add(new Reference(ResourceTypes.SERVICES, new ObjectKey(namespace, "")));
    }
    add(all, ReferencedObjects.RUNTIME_CLASSES, "", spec.path("runtimeClassName"));
    spec.path("imagePullSecrets").forEach(each -> add(all, ResourceTypes.SECRETS, namespace, each.path("name")));
    for (var kind : List.of("initContainers", "containers")) {
      for (var container : spec.path(kind)) {
        for (var item : container.path("envFrom")) {
          add(all, ResourceTypes.CONFIG_MAPS, namespace, item.at("/configMapRef/name"));
          add(all, ResourceTypes.SECRETS, namespace, item.at("/secretRef/name"));
        }
        for (var item : container.path("env")) {
          add(all, ResourceTypes.CONFIG_MAPS, namespace, item.at("/valueFrom/configMapKeyRef/name"));
          add(all, ResourceTypes.SECRETS, namespace, item.at("/valueFrom/secretKeyRef/name"));
        }
      }
    }
    return all;
  }

  private static void add(Set<Reference> all, ResourceType type, String namespace, JsonNode name) {
    if (!name.asText("").isEmpty()) {
      all.add(new Reference(type, new ObjectKey(namespace, name.asText())));
    }
  }
}
