package dev.keelson.agent.volume;

import dev.keelson.agent.pod.environment.ReferencedObjects;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.ResourceTypes;
import java.util.LinkedHashMap;
import java.util.Map;

/** The allocatable resources of the node, as reported to the API. Rarely needed, so they are read on demand. */
record NodeResources(ReferencedObjects objects, String node) {
  /** By resource. */
  Map<String, String> allocatable() throws InterruptedException {
    var allocatable = new LinkedHashMap<String, String>();
    objects.object(ResourceTypes.NODES, ObjectKey.of(node)).ifPresent(found -> found.path("status").path("allocatable")
        .properties().forEach(each -> allocatable.put(each.getKey(), each.getValue().asText())));
    return allocatable;
  }
}
