package dev.keelson.agent.network.podnetwork;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;

/** Builds the configuration of the CNI reference plugins: a bridge, addresses from the pod CIDR, and host ports. */
final class CniConfiguration {
  static final String FILE = "10-keelson.conflist";

  /** The usual name, which tutorials expect. */
  static final String BRIDGE = "cni0";
  static final String NETWORK = "keelson";

  private CniConfiguration() {}

  /** @param mtu the MTU of the path to any other pod; empty if it is unknown */
  static ObjectNode of(List<String> podNetworks, Optional<Integer> mtu) {
    // Debian 12's plugins support 1.0.0, but older ones only 0.4.0.
    var list = JsonNodeFactory.instance.objectNode().put("cniVersion", "0.4.0").put("name", NETWORK);
    var plugins = list.putArray("plugins");
    // Packets for a service may come back to the pod that sent them (hairpin). The class Masquerade handles NAT for all
    // pods.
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
