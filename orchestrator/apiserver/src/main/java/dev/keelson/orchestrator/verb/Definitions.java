package dev.keelson.orchestrator.verb;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.resource.Resource;

/** Keeps the definition of a custom resource until its objects are deleted. */
final class Definitions {
  private static final String CLEANUP = "customresourcecleanup.apiextensions.k8s.io";

  private Definitions() {}

  static boolean isOne(Resource resource) {
    return resource.qualified().equals("customresourcedefinitions.apiextensions.k8s.io");
  }

  /** As in Kubernetes, the propagation policy has no effect, and the generation stays. */
  static void terminate(ObjectNode object, String now) {
    if (Metadata.isDeleting(object)) {
      return;
    }
    Metadata.of(object).put("deletionTimestamp", now);
    var status = object.withObjectProperty("status");
    var conditions = status.path("conditions") instanceof ArrayNode known ? known : status.putArray("conditions");
    conditions.removeIf(condition -> condition.path("type").asText().equals("Terminating"));
    conditions.addObject().put("type", "Terminating").put("status", "True").put("lastTransitionTime", now)
        .put("reason", "InstanceDeletionPending")
        .put("message", "CustomResourceDefinition marked for deletion; CustomResource deletion will begin soon");
    var finalizers = Metadata.finalizers(object);
    if (!finalizers.contains(CLEANUP)) {
      finalizers.add(CLEANUP);
      Metadata.finalizers(object, finalizers);
    }
  }
}
