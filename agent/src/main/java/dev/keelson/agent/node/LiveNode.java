package dev.keelson.agent.node;

import dev.keelson.orchestrator.client.event.EventRecorder;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/**
 * A node with everything that it reports.
 *
 * @param allocatable what of its capacity pods may have
 * @param port where it serves logs and commands
 * @param events where it tells what becomes of it
 * @param devices those of device plugins, by resource; must return immediately
 */
public record LiveNode(
    NodeInfo info, Map<String, String> allocatable, MachineIds ids, int port, NodeHealth vitals, EventRecorder events,
    Supplier<Map<String, DeviceCount>> devices) {
  /**
   * There is no server for logs and commands. Without a port, API servers would use kubelet's default at an address
   * that may belong to another machine.
   */
  static final int NO_PORT = -1;

  public LiveNode {
    allocatable = Map.copyOf(allocatable);
  }

  /** Without device plugins. */
  public LiveNode(
      NodeInfo info, Map<String, String> allocatable, MachineIds ids, int port, NodeHealth vitals,
      EventRecorder events) {
    this(info, allocatable, ids, port, vitals, events, Map::of);
  }

  /** Sorted, and with the devices. */
  Map<String, String> capacityNow() {
    return withDevices(info.capacity(), DeviceCount::all);
  }

  /** Sorted, and with the devices. */
  Map<String, String> allocatableNow() {
    return withDevices(allocatable, DeviceCount::healthy);
  }

  private Map<String, String> withDevices(Map<String, String> fixed, ToIntFunction<DeviceCount> number) {
    var all = new TreeMap<>(fixed);
    devices.get().forEach((name, count) -> all.put(name, String.valueOf(number.applyAsInt(count))));
    return all;
  }

  boolean isHollow() {
    return port == NO_PORT;
  }

  /** One that runs nothing and is always well. */
  static LiveNode hollow(NodeInfo info) {
    return new LiveNode(
        info, info.capacity(), MachineIds.ofName(info.name()), NO_PORT, NodeHealth.WELL, EventRecorder.NONE);
  }
}
