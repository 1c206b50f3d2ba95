package dev.keelson.agent.network.proxy.plan;

import java.util.List;

/** The cluster IPs, external IPs and load balancer IPs (ipMode VIP) of a service port, and its node port or 0. */
public record PortAddresses(int port, List<String> cluster, List<String> external, List<String> balancer,
    int nodePort) {
  public PortAddresses {
    cluster = List.copyOf(cluster);
    external = List.copyOf(external);
    balancer = List.copyOf(balancer);
  }
}
