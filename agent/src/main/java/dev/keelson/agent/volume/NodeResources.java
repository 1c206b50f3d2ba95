package dev.keelson.agent.volume;

import dev.keelson.agent.pod.environment.ReferencedObjects;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.util.Map;

/** The allocatable resources of the node, as reported to the API. Rarely needed, so they are read on demand. */
record NodeResources(ReferencedObjects objects, String node) {
  Map<String, String> allocatable() throws InterruptedException {
    return objects.object(Node.TYPE, ObjectKey.of(node)).orElse(Node.ABSENT).status().allocatable().texts();
  }
}
