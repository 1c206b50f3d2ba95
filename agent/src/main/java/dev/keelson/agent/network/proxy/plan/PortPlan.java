package dev.keelson.agent.network.proxy.plan;

import dev.keelson.agent.network.firewall.Family;
import java.util.List;

/**
 * Where packets for one port of a service go, for one address family.
 *
 * @param everywhere the endpoints that may answer
 * @param here those of this node, for whoever has to stay on it
 * @param answering all that still answer, also whom new clients are not led to
 */
public record PortPlan(PortName name, Family family, PortAddresses addresses, Policy policy,
    List<ProxyEndpoint> everywhere, List<ProxyEndpoint> here, List<ProxyEndpoint> answering) {
  public PortPlan {
    everywhere = List.copyOf(everywhere);
    here = List.copyOf(here);
    answering = List.copyOf(answering);
  }

  /** The same at other addresses. */
  PortPlan with(PortAddresses others) {
    return new PortPlan(name, family, others, policy, everywhere, here, answering);
  }
}
