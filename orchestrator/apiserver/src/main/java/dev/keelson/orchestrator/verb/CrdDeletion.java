package dev.keelson.orchestrator.verb;

import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.types.apiextensions.v1.CustomResourceDefinition;
import dev.keelson.orchestrator.types.apiextensions.v1.CustomResourceDefinitionCondition;
import java.time.Instant;

/** Marks a CRD as terminating, with the finalizer that keeps it until its objects are deleted. */
final class CrdDeletion {
  private static final String CLEANUP = "customresourcecleanup.apiextensions.k8s.io";

  private CrdDeletion() {}

  static boolean isCrd(Resource resource) {
    return resource.qualified().equals("customresourcedefinitions.apiextensions.k8s.io");
  }

  /** As in Kubernetes, the propagation policy has no effect, and the generation stays. */
  static void terminate(CustomResourceDefinition definition, Instant now) {
    if (definition.isDeleting()) {
      return;
    }
    var finalizers = definition.editMetadata().setDeletionTimestamp(now).editFinalizers();
    var conditions = definition.editStatus().editConditions();
    conditions.removeIf(condition -> condition.type().equals("Terminating"));
    conditions.add(CustomResourceDefinitionCondition.empty().setType("Terminating").setStatus("True")
        .setLastTransitionTime(now).setReason("InstanceDeletionPending")
        .setMessage("CustomResourceDefinition marked for deletion; CustomResource deletion will begin soon"));
    if (!finalizers.contains(CLEANUP)) {
      finalizers.add(CLEANUP);
    }
  }
}
