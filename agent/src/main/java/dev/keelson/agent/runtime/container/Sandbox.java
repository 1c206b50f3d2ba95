package dev.keelson.agent.runtime.container;

import dev.keelson.agent.runtime.cri.proto.PodSandboxConfig;
import java.util.List;

/**
 * A pod's sandbox in the runtime: its namespaces and network.
 *
 * @param config the configuration with which it was created
 * @param addresses the primary address first; the node's addresses for a hostNetwork pod
 */
public record Sandbox(String id, PodSandboxConfig config, List<String> addresses) {
  public Sandbox {
    addresses = List.copyOf(addresses);
  }

  public String address() {
    return addresses.isEmpty() ? "" : addresses.getFirst();
  }
}
