package dev.keelson.orchestrator.rules.device;

import dev.keelson.orchestrator.types.resource.v1.AllocatedDeviceStatus;
import dev.keelson.orchestrator.types.resource.v1.AllocationResult;
import java.util.Set;
import java.util.stream.Collectors;

/** Names the devices in the status of a claim. */
public final class DeviceIds {
  private DeviceIds() {}

  /** Returns {@code driver/pool/device}, followed by the share's id if the device is shared. */
  public static String of(AllocatedDeviceStatus device) {
    return device.driver() + "/" + device.pool() + "/" + device.device()
        + device.shareID().map(share -> "/" + share).orElse("");
  }

  public static Set<String> allocated(AllocationResult allocation) {
    return allocation.devices().results().stream().map(result -> of(AllocatedDeviceStatus.of(result.json())))
        .collect(Collectors.toSet());
  }
}
