package dev.keelson.orchestrator.rules.device;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Names the devices in the status of a claim. */
public final class DeviceIds {
  private DeviceIds() {}

  /** {@code driver/pool/device}, followed by the share's id if the device is shared. */
  public static String of(JsonNode device) {
    return Stream.of("driver", "pool", "device", "shareID").filter(device::hasNonNull)
        .map(field -> device.path(field).asText()).collect(Collectors.joining("/"));
  }

  public static Set<String> allocated(JsonNode allocation) {
    return allocation.path("devices").path("results").valueStream().map(DeviceIds::of).collect(Collectors.toSet());
  }
}
