package dev.keelson.orchestrator.defaults;

import dev.keelson.orchestrator.types.resource.v1.DeviceAllocationMode;
import dev.keelson.orchestrator.types.resource.v1.DeviceClass;
import dev.keelson.orchestrator.types.resource.v1.DeviceToleration;
import dev.keelson.orchestrator.types.resource.v1.DeviceTolerationOperator;
import dev.keelson.orchestrator.types.resource.v1.ExactDeviceRequest;
import dev.keelson.orchestrator.types.resource.v1.ResourceClaim;
import dev.keelson.orchestrator.types.resource.v1.ResourceClaimSpec;
import dev.keelson.orchestrator.types.resource.v1.ResourceClaimTemplate;
import java.util.List;

/** The defaults of the kinds of dynamic resource allocation. */
public final class DeviceDefaults {
  private DeviceDefaults() {}

  public static void deviceClass(DeviceClass deviceClass) {
    deviceClass.editSpec();
  }

  public static void claim(ResourceClaim claim) {
    spec(claim.editSpec());
    claim.editStatus().allocation().devices().results().forEach(result -> tolerations(result.tolerations()));
  }

  public static void template(ResourceClaimTemplate template) {
    spec(template.editSpec().editSpec());
  }

  private static void spec(ResourceClaimSpec spec) {
    for (var request : spec.editDevices().requests()) {
      request.exactly().toOptional().ifPresent(DeviceDefaults::request);
      request.firstAvailable().forEach(each -> request(ExactDeviceRequest.of(each.json())));
    }
  }

  /** A subrequest has these fields too. */
  private static void request(ExactDeviceRequest request) {
    request.setAllocationModeIfUnset(DeviceAllocationMode.EXACT_COUNT);
    if (request.allocationMode() == DeviceAllocationMode.EXACT_COUNT) {
      request.setCountIfUnset(1);
    }
    tolerations(request.tolerations());
  }

  private static void tolerations(List<DeviceToleration> tolerations) {
    tolerations.forEach(toleration -> toleration.setOperatorIfUnset(DeviceTolerationOperator.EQUAL));
  }
}
