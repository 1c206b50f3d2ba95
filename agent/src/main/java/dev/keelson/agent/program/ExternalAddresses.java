package dev.keelson.agent.program;

import dev.keelson.orchestrator.object.NodeIps;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.value.IpSyntax;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** The value of {@code --node-external-ip}. */
record ExternalAddresses(List<InetAddress> addresses) {
  static ExternalAddresses parse(List<String> texts) throws IOException {
    var addresses = new ArrayList<InetAddress>();
    for (var text : texts) {
      addresses.add(IpSyntax.parse(text).filter(NodeIps::isRoutable).orElseThrow(() -> new IOException(
          "--node-external-ip: \"" + text + "\" is not an IP address that other machines can reach, such as"
              + " 203.0.113.7")));
    }
    if (addresses.size() > addresses.stream().map(address -> address.getAddress().length).distinct().count()) {
      throw new IOException("--node-external-ip: give one address, or one IPv4 and one IPv6 address");
    }
    return new ExternalAddresses(List.copyOf(addresses));
  }

  List<String> texts() {
    return addresses.stream().map(IpSyntax::text).toList();
  }

  /** Returns the addresses that no other node reports. The cluster does not certify an address that nodes share. */
  List<InetAddress> exclusive(String self, Collection<Node> nodes) {
    return addresses.stream().filter(address -> nodes.stream().noneMatch(node -> !node.name().equals(self)
        && (NodeIps.external(node).contains(address) || NodeIps.internal(node).contains(address)))).toList();
  }
}
