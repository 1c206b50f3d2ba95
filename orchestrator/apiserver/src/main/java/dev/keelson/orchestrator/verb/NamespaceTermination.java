package dev.keelson.orchestrator.verb;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.core.v1.Namespace;
import dev.keelson.orchestrator.types.core.v1.NamespacePhase;

/** The deletion rules of namespaces, which {@code spec.finalizers} keeps until their content is deleted. */
final class NamespaceTermination {
  private NamespaceTermination() {}

  static boolean isNamespace(Resource resource) {
    return resource.group().isEmpty() && resource.plural().equals("namespaces");
  }

  static void terminate(ObjectNode object) {
    if (hasSpecFinalizers(object)) {
      Namespace.of(object).editStatus().setPhase(NamespacePhase.TERMINATING);
    }
  }

  static boolean hasSpecFinalizers(JsonNode object) {
    return ApiObject.of(object).kind().equals("Namespace") && !Namespace.of(object).spec().finalizers().isEmpty();
  }
}
