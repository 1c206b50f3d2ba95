package dev.keelson.agent.network.proxy.plan;

import java.util.List;

/**
 * The addresses at which packets for a port arrive.
 *
 * @param port at the addresses
 * @param cluster addresses within the cluster
 * @param external addresses that somebody leads to the nodes
 * @param balancer addresses of a load balancer that leaves the packets as they are
 * @param nodePort at each address of the node; 0 for none
 */
public record PortAddresses(int port, List<String> cluster, List<String> external, List<String> balancer,
    int nodePort) {
  public PortAddresses {
    cluster = List.copyOf(cluster);
    external = List.copyOf(external);
    balancer = List.copyOf(balancer);
  }
}
