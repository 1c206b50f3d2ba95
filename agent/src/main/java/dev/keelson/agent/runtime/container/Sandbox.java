package dev.keelson.agent.runtime.container;

import dev.keelson.agent.runtime.cri.proto.PodSandboxConfig;
import java.util.List;

/**
 * A pod's sandbox in the runtime: its namespaces and network.
 *
 * @param config what was asked for when it was made
 * @param addresses the usual one first; the node's on the node's own network
 */
public record Sandbox(String id, PodSandboxConfig config, List<String> addresses) {
  public Sandbox {
    addresses = List.copyOf(addresses);
  }

  public String address() {
    return addresses.isEmpty() ? "" : addresses.getFirst();
  }
}
