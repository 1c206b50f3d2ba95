package dev.keelson.agent.node;

import dev.keelson.orchestrator.client.event.EventRecorder;
import java.util.Map;

/**
 * A node with everything that it reports.
 *
 * @param allocatable what of its capacity pods may have
 * @param port where it serves logs and commands
 * @param events where it tells what becomes of it
 */
public record LiveNode(
    NodeInfo info, Map<String, String> allocatable, MachineIds ids, int port, NodeHealth vitals, EventRecorder events) {
  /**
   * There is no server for logs and commands. Without a port, API servers would use kubelet's default at an address
   * that may belong to another machine.
   */
  static final int NO_PORT = -1;

  public LiveNode {
    allocatable = Map.copyOf(allocatable);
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
