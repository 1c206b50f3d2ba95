package dev.keelson.agent.device.plugin;

import dev.keelson.orchestrator.types.core.v1.PodStatus;
import dev.keelson.orchestrator.types.core.v1.ResourceHealth;
import dev.keelson.orchestrator.types.core.v1.ResourceStatus;
import java.util.Comparator;

/** Writes the health of a pod's devices into the statuses of its main containers, as kubelet does. Never blocks. */
public record DeviceHealth(Allocations allocations) {
  /** Limits the devices in a status, because some plugins list each MiB of a GPU as a device. */
  private static final int DEVICES_MAX = 128;

  public void addTo(PodStatus status, String podUid) {
    for (var allocation : allocations.of(podUid)) {
      var resource = allocations.plugins().find(allocation.resource())
          .orElseGet(() -> Resource.remembered(allocation.resource()));
      status.containerStatuses().find(allocation.container()).ifPresent(container -> {
        var devices = allocation.ids().stream().sorted(Comparator.comparing(resource::isHealthy)).limit(DEVICES_MAX)
            .sorted().map(id -> ResourceHealth.empty().setResourceID(id).setHealth(resource.health(id))).toList();
        container.editAllocatedResourcesStatus()
            .add(ResourceStatus.empty().setName(resource.name()).setResources(devices));
      });
    }
  }

  /** Keeps the last health of a terminated pod's devices, because it may explain why the pod failed. */
  public static void keep(PodStatus status, PodStatus before) {
    for (var former : before.containerStatuses()) {
      if (former.hasAllocatedResourcesStatus()) {
        status.containerStatuses().find(former.name())
            .ifPresent(container -> container.setAllocatedResourcesStatus(former.allocatedResourcesStatus()));
      }
    }
  }
}
