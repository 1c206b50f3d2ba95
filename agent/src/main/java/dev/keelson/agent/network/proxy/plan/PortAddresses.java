package dev.keelson.agent.network.proxy.plan;

import java.util.List;

/**
 * The addresses at which packets for a service port arrive.
 *
 * @param port the service port
 * @param cluster the cluster IPs
 * @param external the external IPs
 * @param balancer the load balancer IPs with ipMode VIP
 * @param nodePort 0 for none
 */
public record PortAddresses(int port, List<String> cluster, List<String> external, List<String> balancer,
    int nodePort) {
  public PortAddresses {
    cluster = List.copyOf(cluster);
    external = List.copyOf(external);
    balancer = List.copyOf(balancer);
  }
}
