package dev.keelson.agent.network.proxy;

import dev.keelson.agent.network.firewall.Family;
import dev.keelson.agent.network.proxy.plan.PortPlan;
import dev.keelson.agent.network.proxy.plan.ProxyEndpoint;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * Finds UDP flows that the kernel's connection tracking must forget after a change. The kernel sends all packets of a
 * flow to the same endpoint as long as the flow does not pause for half a minute, so a busy client would keep sending
 * to a deleted endpoint.
 */
final class StaleFlows {
  private record Key(Object name, Family family) {
    static Key of(PortPlan plan) {
      return new Key(plan.name(), plan.family());
    }
  }

  private StaleFlows() {}

  /** Returns the {@code conntrack} arguments that delete the flows which the change makes stale. */
  static List<List<String>> between(Collection<PortPlan> before, Collection<PortPlan> after) {
    Map<Key, PortPlan> now = new HashMap<>();
    after.stream().filter(StaleFlows::isUdp).forEach(plan -> now.put(Key.of(plan), plan));
    Map<Key, PortPlan> then = new HashMap<>();
    before.stream().filter(StaleFlows::isUdp).forEach(plan -> then.put(Key.of(plan), plan));
    var stale = new ArrayList<List<String>>();
    then.forEach((key, plan) -> {
      var left = now.containsKey(key) ? endpoints(now.get(key)) : Set.<ProxyEndpoint>of();
      endpoints(plan).stream().filter(endpoint -> !left.contains(endpoint))
          .forEach(endpoint -> stale.addAll(toEndpoint(plan, endpoint)));
    });
    // A flow that started before its port existed or had an endpoint is not translated, and would stay so.
    now.forEach((key, plan) -> {
      if (!Objects.equals(plan, then.get(key))) {
        var known = then.containsKey(key) ? flowsToEndpoints(then.get(key)) : Set.<List<String>>of();
        flowsToEndpoints(plan).stream().filter(flow -> !known.contains(flow)).forEach(stale::add);
      }
    });
    return stale;
  }

  /** Selects all flows of a port; none if the port has no endpoints. */
  private static Set<List<String>> flowsToEndpoints(PortPlan plan) {
    return endpoints(plan).isEmpty() ? Set.of() : new LinkedHashSet<>(flows(plan, List.of()));
  }

  /** Selects the flows of a port that go to this endpoint. */
  static List<List<String>> toEndpoint(PortPlan plan, ProxyEndpoint endpoint) {
    return flows(plan, List.of("--dst-nat", endpoint.address()));
  }

  static boolean isUdp(PortPlan plan) {
    return plan.name().protocol().equals("udp");
  }

  /** Returns all serving endpoints, because hints and termination affect only new flows. */
  private static Set<ProxyEndpoint> endpoints(PortPlan plan) {
    return new HashSet<>(plan.answering());
  }

  /** Returns the {@code conntrack} arguments for each address of the port. */
  private static List<List<String>> flows(PortPlan plan, List<String> extra) {
    var flows = new ArrayList<List<String>>();
    var portAddresses = plan.addresses();
    for (var addresses : List.of(portAddresses.cluster(), portAddresses.external(), portAddresses.balancer())) {
      addresses.forEach(address ->
          flows.add(flow(plan, portAddresses.port(), List.of("--orig-dst", address), extra)));
    }
    if (portAddresses.nodePort() != 0) {
      flows.add(flow(plan, portAddresses.nodePort(), List.of(), extra));
    }
    return flows;
  }

  private static List<String> flow(PortPlan plan, int port, List<String> destination, List<String> extra) {
    var words = new ArrayList<>(List.of("-D", "-f", plan.family() == Family.IPV4 ? "ipv4" : "ipv6",
        "-p", plan.name().protocol(), "--orig-port-dst", Integer.toString(port)));
    words.addAll(destination);
    words.addAll(extra);
    return words;
  }
}
