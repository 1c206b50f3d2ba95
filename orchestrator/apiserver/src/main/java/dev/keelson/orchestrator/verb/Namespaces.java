package dev.keelson.orchestrator.verb;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.resource.Resource;

/** Keeps a namespace until its content is deleted: its finalizers are in its spec. */
final class Namespaces {
  private Namespaces() {}

  static boolean isOne(Resource resource) {
    return resource.group().isEmpty() && resource.plural().equals("namespaces");
  }

  static void terminate(ObjectNode object) {
    if (isHeld(object)) {
      object.withObjectProperty("status").put("phase", "Terminating");
    }
  }

  static boolean isHeld(JsonNode object) {
    return object.path("kind").asText("").equals("Namespace") && !object.path("spec").path("finalizers").isEmpty();
  }
}
