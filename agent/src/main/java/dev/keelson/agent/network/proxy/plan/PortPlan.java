package dev.keelson.agent.network.proxy.plan;

import dev.keelson.agent.network.firewall.Family;
import java.util.List;

/**
 * Where packets for one port of a service go, for one address family.
 *
 * @param everywhere the endpoints for new connections, in the whole cluster
 * @param here the endpoints for new connections on this node, for the traffic policy Local
 * @param answering all serving endpoints, including those that get no new connections
 */
public record PortPlan(PortName name, Family family, PortAddresses addresses, Policy policy,
    List<ProxyEndpoint> everywhere, List<ProxyEndpoint> here, List<ProxyEndpoint> answering) {
  public PortPlan {
    everywhere = List.copyOf(everywhere);
    here = List.copyOf(here);
    answering = List.copyOf(answering);
  }

  PortPlan with(PortAddresses others) {
    return new PortPlan(name, family, others, policy, everywhere, here, answering);
  }
}
