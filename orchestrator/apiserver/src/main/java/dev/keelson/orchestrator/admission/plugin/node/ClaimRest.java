package dev.keelson.orchestrator.admission.plugin.node;

import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;

/** The parts of a claim that a node must not change. */
final class ClaimRest {
  private ClaimRest() {}

  static PersistentVolumeClaim of(PersistentVolumeClaim claim) {
    var rest = claim.copy();
    rest.editMetadata().removeResourceVersion().removeManagedFields();
    rest.editStatus().removeCapacity().removeConditions().removeAllocatedResources().removeAllocatedResourceStatuses();
    return rest;
  }
}
