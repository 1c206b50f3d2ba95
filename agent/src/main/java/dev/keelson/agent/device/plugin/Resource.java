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
 * @param plugin empty while it is away
 * @param devices by ID, as they were listed last
 * @param expired whether the plugin has been away for longer than the grace period
 */
record Resource(String name, Optional<PluginConnection> plugin, Map<String, Device> devices, boolean expired) {
  record Device(boolean healthy, List<Long> numaNodes) {}

  Resource {
    devices = Collections.unmodifiableMap(new TreeMap<>(devices));
  }

  /** Before its plugin has registered with this process. */
  static Resource remembered(String name) {
    return new Resource(name, Optional.empty(), Map.of(), false);
  }

  Resource withoutPlugin() {
    return new Resource(name, Optional.empty(), devices, false);
  }

  Resource afterGrace() {
    return new Resource(name, Optional.empty(), Map.of(), true);
  }

  /** Sorted. */
  List<String> healthy() {
    return devices.keySet().stream().filter(this::isHealthy).toList();
  }

  boolean isHealthy(String id) {
    var device = devices.get(id);
    return plugin.isPresent() && device != null && device.healthy();
  }

  /** As a container's status has it. */
  String health(String id) {
    return plugin.isEmpty() || !devices.containsKey(id) ? "Unknown" : isHealthy(id) ? "Healthy" : "Unhealthy";
  }

  DeviceCount count() {
    return new DeviceCount(devices.size(), healthy().size());
  }

  /** With kubelet's messages. */
  AllocationFailure shortage(long requested, long available) {
    return AllocationFailure.temporary(healthy().isEmpty()
        ? "no healthy devices present; cannot allocate unhealthy devices " + name
        : "requested number of devices unavailable for " + name + ". Requested: " + requested + ", Available: "
            + available);
  }
}
