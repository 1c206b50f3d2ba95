package dev.keelson.orchestrator.scheduler.plugin.device;

import dev.keelson.orchestrator.scheduler.snapshot.device.DeviceId;
import dev.keelson.orchestrator.types.meta.v1.Condition;
import dev.keelson.orchestrator.types.resource.v1.ResourceClaim;

/** The state of the binding conditions of a claim's devices, which drivers must meet before the pod is bound. */
public enum BindingConditions {
  MET,
  PENDING,
  FAILED;

  public static BindingConditions of(ResourceClaim claim) {
    var state = MET;
    for (var result : claim.status().allocation().devices().results()) {
      var trueConditions = claim.status().devices().stream()
          .filter(device -> DeviceId.of(device).equals(DeviceId.of(result))
              && device.shareID().equals(result.shareID()))
          .flatMap(device -> device.conditions().stream()).filter(Condition::isTrue).map(Condition::type).toList();
      if (result.bindingFailureConditions().stream().anyMatch(trueConditions::contains)) {
        return FAILED;
      }
      if (!result.bindingConditions().stream().allMatch(trueConditions::contains)) {
        state = PENDING;
      }
    }
    return state;
  }
}
