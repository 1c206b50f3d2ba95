package dev.keelson.agent.device.plugin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Comparator;

/** Writes the health of a pod's devices into the statuses of its main containers, as kubelet does. Never blocks. */
public record DeviceHealth(Allocations allocations) {
  private static final String FIELD = "allocatedResourcesStatus";
  /** Some plugins list each MiB of a GPU as a device. */
  private static final int DEVICES_MAX = 128;

  public void addTo(ObjectNode status, String podUid) {
    for (var allocation : allocations.of(podUid)) {
      var resource = allocations.plugins().find(allocation.resource())
          .orElseGet(() -> Resource.remembered(allocation.resource()));
      for (var container : status.path("containerStatuses")) {
        if (container.path("name").asText().equals(allocation.container())) {
          var devices = ((ObjectNode) container).withArrayProperty(FIELD).addObject().put("name", resource.name())
              .putArray("resources");
          allocation.ids().stream().sorted(Comparator.comparing(resource::isHealthy)).limit(DEVICES_MAX).sorted()
              .forEach(id -> devices.addObject().put("resourceID", id).put("health", resource.health(id)));
        }
      }
    }
  }

  /** A terminated pod has no devices, but their last health may explain why it failed. */
  public static void keep(ObjectNode status, JsonNode before) {
    for (var former : before.path("containerStatuses")) {
      for (var container : status.path("containerStatuses")) {
        if (former.has(FIELD) && container.path("name").equals(former.path("name"))) {
          ((ObjectNode) container).set(FIELD, former.get(FIELD));
        }
      }
    }
  }
}
