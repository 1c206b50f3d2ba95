package dev.keelson.agent.network.podnetwork;

import dev.keelson.agent.network.firewall.Family;
import dev.keelson.orchestrator.volume.data.Replica;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * What the machine's own firewall must accept for the pod network.
 *
 * @param podRanges the pod CIDRs of the whole cluster; empty if nothing is to be accepted
 * @param nodes the addresses of the other nodes
 * @param tunnelPorts UDP ports, accepted from those addresses only, except for WireGuard's
 * @param agentPort TCP port, accepted from those addresses only
 * @param replicates whether the TCP ports of replicated volumes are accepted from those addresses
 */
record FirewallOpenings(List<String> podRanges, List<String> nodes, List<Integer> tunnelPorts, int agentPort,
    boolean replicates) {
  static final FirewallOpenings NONE = new FirewallOpenings(List.of(), List.of(), List.of(), 0, false);

  FirewallOpenings {
    podRanges = List.copyOf(podRanges);
    nodes = List.copyOf(nodes);
    tunnelPorts = List.copyOf(tunnelPorts);
  }

  /** Returns the iptables rules for each built-in chain; none if pods have no addresses of this family. */
  Map<String, List<String>> rules(Family family) {
    var ranges = podRanges.stream().filter(range -> Family.of(range) == family).toList();
    if (ranges.isEmpty()) {
      return Map.of();
    }
    var bridge = CniConfiguration.BRIDGE;
    // Match by device for neighbour discovery, which uses link-local addresses.
    var forward = new ArrayList<>(List.of("-i " + bridge + " -o " + bridge));
    var input = new ArrayList<>(List.of("-i " + bridge));
    for (var range : ranges) {
      forward.addAll(List.of("-s " + range, "-d " + range));
      input.add("-s " + range);
    }
    // Services whose client and endpoint are both outside the pod ranges; the proxy marks their first packet.
    forward.addAll(List.of("-m mark --mark 0x4000/0x4000", "-m conntrack --ctstate RELATED,ESTABLISHED"));
    if (tunnelPorts.contains(WireGuard.PORT)) { // It authenticates its peers, whose addresses NAT may change.
      input.add("-p udp --dport " + WireGuard.PORT);
    }
    nodes.stream().filter(node -> Family.of(node) == family).forEach(node -> {
      tunnelPorts.stream().filter(port -> port != WireGuard.PORT)
          .forEach(port -> input.add("-s " + node + " -p udp --dport " + port));
      input.add("-s " + node + " -p tcp --dport " + agentPort);
      if (replicates) {
        input.add("-s " + node + " -p tcp --dport " + Replica.Endpoint.PORT_MIN + ":" + Replica.Endpoint.PORT_MAX);
      }
    });
    return Map.of("FORWARD", accepting(forward), "INPUT", accepting(input));
  }

  private static List<String> accepting(List<String> matches) {
    return matches.stream().map(match -> match + " -j ACCEPT").toList();
  }
}
