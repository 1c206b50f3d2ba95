package dev.keelson.agent.network.proxy;

import dev.keelson.agent.network.firewall.Family;
import dev.keelson.agent.network.proxy.plan.PortPlan;
import dev.keelson.orchestrator.value.IpSyntax;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Which flows of datagrams, left by an earlier life, lead to nobody now. Others go on: to programs that speak by QUIC,
 * they are connections.
 */
final class LeftFlows {
  /** As {@code conntrack -L} prints one: the way of the first datagram, and that of the answer. */
  private static final Pattern FLOW = Pattern.compile("udp .*?src=\\S+ dst=(\\S+) sport=\\d+ dport=(\\d+)"
      + ".*?src=(\\S+) dst=\\S+ sport=(\\d+) dport=\\d+.*");

  /** Who answers for each address and port, and for each port of the node. */
  private final Map<String, Set<String>> portsByAddress = new HashMap<>();
  private final Map<String, Set<String>> nodePorts = new HashMap<>();

  /** The node's own addresses. */
  private final Set<String> own;

  private LeftFlows(Collection<PortPlan> plans, Set<String> own) {
    this.own = own;
    plans.stream().filter(StaleFlows::isDatagrams).forEach(this::add);
  }

  /**
   * The arguments of {@code conntrack} for each kind of flow in its listing.
   *
   * @param own the node's addresses
   */
  static Set<List<String>> between(String listing, Collection<PortPlan> plans, Set<String> own) {
    var flows = new LeftFlows(plans, own);
    return listing.lines().map(FLOW::matcher)
        .filter(flow -> flow.matches()
            && flows.isStale(flow.group(1), flow.group(2), place(flow.group(3), flow.group(4))))
        .map(flow -> List.of("-D", "-f", Family.of(flow.group(1)) == Family.IPV4 ? "ipv4" : "ipv6", "-p", "udp",
            "--orig-port-dst", flow.group(2), "--orig-dst", flow.group(1),
            "--reply-port-src", flow.group(4), "--reply-src", flow.group(3)))
        .collect(Collectors.toSet());
  }

  private void add(PortPlan plan) {
    var answering = plan.answering().stream()
        .map(endpoint -> place(endpoint.address(), Integer.toString(endpoint.port()))).collect(Collectors.toSet());
    var addresses = plan.addresses();
    for (var each : List.of(addresses.cluster(), addresses.external(), addresses.balancer())) {
      each.forEach(address -> portsByAddress.put(place(address, Integer.toString(addresses.port())), answering));
    }
    if (addresses.nodePort() != 0) {
      nodePorts.computeIfAbsent(Integer.toString(addresses.nodePort()), _ -> new TreeSet<>()).addAll(answering);
    }
  }

  private static String place(String address, String port) {
    return IpSyntax.parse(address).map(IpSyntax::text).orElse(address) + " " + port;
  }

  private boolean isStale(String address, String port, String answers) {
    var asked = place(address, port);
    boolean led = !asked.equals(answers);
    boolean ofService = portsByAddress.containsKey(asked);
    if (!ofService && !(nodePorts.containsKey(port) && (led || own.contains(address)))) {
      return false; // not to a service
    }
    var answering = ofService ? portsByAddress.getOrDefault(asked, Set.of()) : nodePorts.getOrDefault(port, Set.of());
    // Who was led nowhere stays there while there is nobody.
    return !answering.contains(answers) && (led || !answering.isEmpty());
  }
}
