package dev.keelson.agent.node;

import java.util.List;
import java.util.Map;

/**
 * The properties that a node reports about its machine.
 *
 * @param addresses the internal IPs, the primary one first
 * @param externalAddresses the external IPs, which may belong to a router
 * @param capacity quantities by resource: cpu, memory, pods, ephemeral-storage
 * @param labels the labels in addition to the standard ones
 * @param taints set only when the Node object is created
 * @param providerId the ID of the machine at its cloud provider; empty for none
 */
public record NodeInfo(String name, List<String> addresses, List<String> externalAddresses,
    Map<String, String> capacity, Map<String, String> labels, List<InitialTaint> taints, String providerId,
    Machine machine) {
  /**
   * The machine's architecture and software.
   *
   * @param runtime name and version as {@code containerd://1.6.20}
   * @param kubeletVersion the version of Kubernetes that this agent implements
   */
  public record Machine(String architecture, String kernelVersion, String osImage, String runtime,
      String kubeletVersion, long swapBytes) {
    /** A machine without swap. */
    public Machine(String architecture, String kernelVersion, String osImage, String runtime, String kubeletVersion) {
      this(architecture, kernelVersion, osImage, runtime, kubeletVersion, 0);
    }
  }

  public NodeInfo {
    addresses = List.copyOf(addresses);
    externalAddresses = List.copyOf(externalAddresses);
    capacity = Map.copyOf(capacity);
    labels = Map.copyOf(labels);
    taints = List.copyOf(taints);
  }

  /** A node without external addresses, taints and provider ID. */
  public NodeInfo(
      String name, List<String> addresses, Map<String, String> capacity, Map<String, String> labels, Machine machine) {
    this(name, addresses, List.of(), capacity, labels, List.of(), "", machine);
  }
}
