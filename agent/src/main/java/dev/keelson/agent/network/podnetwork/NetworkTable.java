package dev.keelson.agent.network.podnetwork;

import dev.keelson.agent.linux.tool.ToolFailure;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.network.firewall.Family;
import dev.keelson.agent.network.firewall.TableWatch;
import dev.keelson.orchestrator.object.ClusterNetwork.Mode;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Writes the nftables table of the pod network: {@link Masquerade}, {@link HostPorts}, and filters that protect the
 * tunnels. Only the worker of {@link PodNetwork} uses it.
 */
final class NetworkTable {
  private final Tools tools;
  private final TableWatch watch;
  private final HostPorts hostPorts;

  NetworkTable(Tools tools, HostPorts hostPorts) {
    this.hostPorts = hostPorts;
    this.tools = tools;
    this.watch = new TableWatch(tools);
  }

  /**
   * Replaces the table.
   *
   * @param direct whether packets with the address of a pod reach a given node address
   * @param translated further addresses from which the tunnels of other nodes arrive
   */
  void write(Topology topology, Predicate<String> direct, List<String> translated)
      throws ToolFailure, InterruptedException {
    var families = topology.self().podNetworks().stream().map(Family::of).toList();
    if (families.isEmpty()) {
      return;
    }
    var text = new StringBuilder(Masquerade.rules(topology.peers(), topology.self().name(), direct));
    families.forEach(family -> text.append(tunnelFilters(topology, family, translated)));
    topology.self().podNetworks().forEach(network -> text.append(hostPorts.rules(network)));
    tools.runWithInput(text.toString(), "nft", "-f", "-");
    families.forEach(family -> watch.recordWritten(family, Masquerade.TABLE, List.of("postrouting")));
  }

  private static String tunnelFilters(Topology topology, Family family, List<String> translated) {
    var pods = topology.others().stream().flatMap(peer -> peer.podNetworks().stream())
        .filter(network -> Family.of(network) == family).toList();
    var nodes = topology.others().stream().flatMap(peer -> peer.addresses().stream())
        .filter(address -> Family.of(address) == family).distinct().toList();
    if (topology.mode() == Mode.WIREGUARD && !pods.isEmpty()) {
      // Without a route, a packet would leave in clear text by the default route.
      var set = " { " + String.join(", ", pods) + " } ";
      return chain(family, "encrypted-in", "prerouting", "saddr" + set + "iifname != " + WireGuard.DEVICE)
          + chain(family, "encrypted-out", "postrouting", "daddr" + set + "oifname != " + WireGuard.DEVICE);
    }
    if (topology.mode() != Mode.AUTO && topology.mode() != Mode.VXLAN) {
      return "";
    }
    // VXLAN has no authentication, and its device outlives the last peer.
    var allowed = Stream.concat((nodes.isEmpty() ? topology.self().addresses() : nodes).stream(), translated.stream())
        .filter(address -> Family.of(address) == family).distinct().toList();
    var match = "{ " + String.join(", ", allowed) + " } udp dport " + Tunnel.PORT;
    // Masquerading would give the packets of this node's pods an address that the others accept.
    return allowed.isEmpty() ? "" : chain(family, "tunnel", "input", "saddr != " + match)
        + chain(family, "tunnel-from-pods", "forward", "daddr " + match + " iifname " + CniConfiguration.BRIDGE)
        + otherDestinations(topology.self(), family);
  }

  /** Drops VXLAN packets to this node's virtual addresses, which masqueraded pods of other nodes could send. */
  private static String otherDestinations(Peer self, Family family) {
    var own = self.addresses().stream().filter(address -> Family.of(address) == family).toList();
    return own.isEmpty() ? "" : chain(family, "tunnel-elsewhere", "input",
        "daddr != { " + String.join(", ", own) + " } udp dport " + Tunnel.PORT);
  }

  private static String chain(Family family, String name, String hook, String match) {
    return """
        add chain %1$s %2$s %3$s { type filter hook %4$s priority 0; }
        add rule %1$s %2$s %3$s %1$s %5$s drop
        """.formatted(family.ip(), Masquerade.TABLE, name, hook, match);
  }

  void remove() throws ToolFailure, InterruptedException {
    var tables = tools.run("nft", "list", "tables").lines().toList();
    for (var family : Family.values()) {
      if (tables.contains("table " + family.ip() + " " + Masquerade.TABLE)) {
        tools.run("nft", "delete", "table", family.ip(), Masquerade.TABLE);
      }
      watch.recordWritten(family, Masquerade.TABLE, List.of());
    }
  }

  boolean isIntact() {
    return watch.isIntact();
  }
}
