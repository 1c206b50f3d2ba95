package dev.keelson.orchestrator.scheduler.snapshot.device;

import dev.keelson.orchestrator.types.resource.v1.AllocatedDeviceStatus;
import dev.keelson.orchestrator.types.resource.v1.DeviceRequestAllocationResult;

/** Identifies a device in the cluster. */
public record DeviceId(String driver, String pool, String name) {
  public static DeviceId of(DeviceRequestAllocationResult result) {
    return new DeviceId(result.driver(), result.pool(), result.device());
  }

  public static DeviceId of(AllocatedDeviceStatus status) {
    return new DeviceId(status.driver(), status.pool(), status.device());
  }
}
