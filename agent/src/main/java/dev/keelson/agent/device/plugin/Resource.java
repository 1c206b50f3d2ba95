package dev.keelson.agent.device.plugin;

import dev.keelson.agent.node.DeviceCount;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * An extended resource of a device plugin, at one moment.
 *
 * @param plugin empty while the plugin is not registered
 * @param devices the last device list, by ID
 * @param expired whether the plugin has been away for longer than the grace period
 */
record Resource(String name, Optional<PluginConnection> plugin, Map<String, Device> devices, boolean expired) {
  record Device(boolean healthy, List<Long> numaNodes) {}

  Resource {
    devices = Collections.unmodifiableMap(new TreeMap<>(devices));
  }

  /** Returns a resource whose plugin has not registered with this process yet. */
  static Resource remembered(String name) {
    return new Resource(name, Optional.empty(), Map.of(), false);
  }

  Resource withoutPlugin() {
    return new Resource(name, Optional.empty(), devices, false);
  }

  Resource asExpired() {
    return new Resource(name, Optional.empty(), Map.of(), true);
  }

  /** Returns the sorted IDs of the healthy devices. */
  List<String> healthy() {
    return devices.keySet().stream().filter(this::isHealthy).toList();
  }

  boolean isHealthy(String id) {
    var device = devices.get(id);
    return plugin.isPresent() && device != null && device.healthy();
  }

  /** Returns the health for a container's status. */
  String health(String id) {
    return plugin.isEmpty() || !devices.containsKey(id) ? "Unknown" : isHealthy(id) ? "Healthy" : "Unhealthy";
  }

  DeviceCount count() {
    return new DeviceCount(devices.size(), healthy().size());
  }

  /** Returns the failure for too few devices, with kubelet's message. */
  AllocationFailure shortage(long requested, long available) {
    return AllocationFailure.temporary(healthy().isEmpty()
        ? "no healthy devices present; cannot allocate unhealthy devices " + name
        : "requested number of devices unavailable for " + name + ". Requested: " + requested + ", Available: "
            + available);
  }
}
