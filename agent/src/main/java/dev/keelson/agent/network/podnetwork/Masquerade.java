package dev.keelson.agent.network.podnetwork;

import dev.keelson.agent.network.address.Network;
import dev.keelson.orchestrator.value.IpSyntax;
import java.net.InetAddress;
import java.util.Collection;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Predicate;

/** Builds the rules that give packets from pods the node's source address, but only when they leave the cluster. */
final class Masquerade {
  static final String TABLE = "keelson-network";

  private Masquerade() {}

  /**
   * Returns input for {@code nft -f -} that replaces the table atomically.
   *
   * @param isDirect whether packets with a pod's address reach a node's address, and their replies return
   */
  static String rules(Collection<Peer> peers, String self, Predicate<String> isDirect) {
    var own = peers.stream().filter(peer -> peer.name().equals(self)).flatMap(peer -> peer.podNetworks().stream());
    var all = new TreeSet<Network>();
    for (var peer : peers) {
      peer.podNetworks().forEach(network -> Network.parse(network).ifPresent(all::add));
      peer.addresses().stream().filter(isDirect)
          .forEach(address -> all.add(Network.of(InetAddress.ofLiteral(address))));
    }
    var clusterRanges = Network.withoutOverlaps(all).stream()
        .map(network -> network.equals(Network.of(network.address())) ? IpSyntax.text(network.address())
            : network.toString()).sorted().toList();
    var text = new StringBuilder();
    for (var network : own.toList()) {
      boolean ipv6 = Peer.isIpv6(network);
      text.append(table(ipv6 ? "ip6" : "ip", network, ipv6 ? "ff00::/8" : "224.0.0.0/4",
          clusterRanges.stream().filter(address -> Peer.isIpv6(address) == ipv6).toList()));
    }
    return text.toString();
  }

  private static String table(String ip, String own, String multicast, List<String> clusterRanges) {
    return """
        add table %1$s %2$s
        delete table %1$s %2$s
        table %1$s %2$s {
          comment "written by Keelson's node agent, which replaces what others write here"
          chain postrouting {
            type nat hook postrouting priority 100
            %1$s saddr %3$s %1$s daddr != { %4$s, %5$s } masquerade fully-random
          }
        }
        """.formatted(ip, TABLE, own, multicast, String.join(", ", clusterRanges));
  }
}
