package dev.keelson.agent.network.podnetwork;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;

/** The configuration of the CNI reference plugins: a bridge, an address from the node's pod network, host ports. */
final class CniConfiguration {
  static final String FILE = "10-keelson.conflist";

  /** Where tutorials look for it. */
  static final String BRIDGE = "cni0";
  static final String NETWORK = "keelson";

  private CniConfiguration() {}

  /**
   * The configuration for these networks.
   *
   * @param mtu of the path to any other pod; empty if it is unknown
   */
  static ObjectNode of(List<String> podNetworks, Optional<Integer> mtu) {
    // Containerd's plugins of Debian 12 speak 1.0.0; older ones stop at this.
    var list = JsonNodeFactory.instance.objectNode().put("cniVersion", "0.4.0").put("name", NETWORK);
    var plugins = list.putArray("plugins");
    // Packets for a service may come back to the pod that sent them (hairpin). Masquerade hides all pods at once.
    var bridge = plugins.addObject().put("type", "bridge").put("bridge", BRIDGE).put("isGateway", true)
        .put("isDefaultGateway", true).put("ipMasq", false).put("hairpinMode", true);
    bridge.put("forceAddress", true); // the bridge may be left from Flannel or from another cluster
    mtu.ifPresent(bytes -> bridge.put("mtu", bytes));
    var ranges = bridge.putObject("ipam").put("type", "host-local").putArray("ranges");
    podNetworks.forEach(network -> ranges.addArray().addObject().put("subnet", network));
    plugins.addObject().put("type", "portmap").putObject("capabilities").put("portMappings", true);
    return list;
  }
}
