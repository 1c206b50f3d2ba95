package dev.keelson.agent.node;

import dev.keelson.orchestrator.client.event.EventRecorder;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/**
 * A node with everything that it reports.
 *
 * @param allocatable the part of its capacity that pods may use
 * @param port the port of the kubelet API, for logs and exec
 * @param events the recorder of the node's events
 * @param devices the device counts of device plugins, by resource; must return immediately
 */
public record LiveNode(
    NodeInfo info, Map<String, String> allocatable, MachineIds ids, int port, NodeHealth vitals, EventRecorder events,
    Supplier<Map<String, DeviceCount>> devices) {
  /**
   * The port of a node without a kubelet API. If the port were left out, API servers would use kubelet's default at an
   * address that may belong to another machine.
   */
  static final int NO_PORT = -1;

  public LiveNode {
    allocatable = Map.copyOf(allocatable);
  }

  /** Creates a node without device plugins. */
  public LiveNode(
      NodeInfo info, Map<String, String> allocatable, MachineIds ids, int port, NodeHealth vitals,
      EventRecorder events) {
    this(info, allocatable, ids, port, vitals, events, Map::of);
  }

  /** Returns the resources including devices, sorted by name. */
  Map<String, String> capacityNow() {
    return withDevices(info.capacity(), DeviceCount::all);
  }

  /** Returns the resources including devices, sorted by name. */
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

  /** Returns a node that runs nothing and is always healthy. */
  static LiveNode hollow(NodeInfo info) {
    return new LiveNode(
        info, info.capacity(), MachineIds.ofName(info.name()), NO_PORT, NodeHealth.HEALTHY, EventRecorder.NONE);
  }
}
