package dev.keelson.agent.network.proxy;

import dev.keelson.agent.network.firewall.Family;
import dev.keelson.agent.network.proxy.plan.PortPlan;
import dev.keelson.agent.network.proxy.plan.ProxyEndpoint;
import dev.keelson.orchestrator.value.IpSyntax;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Finds the UDP conntrack entries from before the agent's start whose endpoint no longer exists. All others are kept,
 * because they are connections for protocols such as QUIC. Each instance lives for one call.
 */
final class LeftoverFlows {
  /** The endpoints of each service address and port, and of each node port. */
  private final Map<InetSocketAddress, Set<InetSocketAddress>> portsByAddress = new HashMap<>();
  private final Map<Integer, Set<InetSocketAddress>> nodePorts = new HashMap<>();

  private final Set<InetAddress> own;

  private LeftoverFlows(Collection<PortPlan> plans, Set<String> own) {
    this.own = own.stream().flatMap(address -> IpSyntax.parse(address).stream()).collect(Collectors.toSet());
    plans.stream().filter(StaleFlows::isUdp).forEach(this::add);
  }

  /**
   * Returns the {@code conntrack} arguments that delete the stale flows in its listing.
   *
   * @param own the node's addresses
   */
  static Set<List<String>> deletions(String listing, Collection<PortPlan> plans, Set<String> own) {
    var flows = new LeftoverFlows(plans, own);
    return TrackedConnection.parse(listing).filter(flows::isStale).map(LeftoverFlows::deletion)
        .collect(Collectors.toSet());
  }

  private static List<String> deletion(TrackedConnection flow) {
    var service = flow.service();
    var endpoint = flow.endpoint();
    return List.of("-D", "-f", Family.of(service.getAddress()) == Family.IPV4 ? "ipv4" : "ipv6", "-p", "udp",
        "--orig-port-dst", Integer.toString(service.getPort()), "--orig-dst", IpSyntax.text(service.getAddress()),
        "--reply-port-src", Integer.toString(endpoint.getPort()), "--reply-src", IpSyntax.text(endpoint.getAddress()));
  }

  private void add(PortPlan plan) {
    var serving = plan.answering().stream().map(ProxyEndpoint::socketAddress).collect(Collectors.toSet());
    var addresses = plan.addresses();
    for (var each : List.of(addresses.cluster(), addresses.external(), addresses.balancer())) {
      each.forEach(address -> portsByAddress.put(
          new InetSocketAddress(InetAddress.ofLiteral(address), addresses.port()), serving));
    }
    if (addresses.nodePort() != 0) {
      nodePorts.computeIfAbsent(addresses.nodePort(), _ -> new HashSet<>()).addAll(serving);
    }
  }

  private boolean isStale(TrackedConnection flow) {
    var destination = flow.service();
    boolean translated = !destination.equals(flow.endpoint());
    var serving = portsByAddress.get(destination);
    if (serving == null && (translated || own.contains(destination.getAddress()))) {
      serving = nodePorts.get(destination.getPort());
    }
    // A flow that was not translated stays so while the service has no endpoint.
    return serving != null && !serving.contains(flow.endpoint()) && (translated || !serving.isEmpty());
  }
}
