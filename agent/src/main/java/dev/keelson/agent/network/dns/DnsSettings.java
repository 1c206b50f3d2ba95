package dev.keelson.agent.network.dns;

import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.pod.environment.NodeResolvers;
import dev.keelson.orchestrator.object.KubeletNodes;
import java.net.InetAddress;
import java.net.InetSocketAddress;

/**
 * Settings of a node's DNS server.
 *
 * @param address at which the server listens; the IP address is added to the loopback device
 * @param domain of the cluster, usually {@code cluster.local}
 * @param resolvers names the servers to which queries for all other names are forwarded
 * @param tools run where the node's network is
 */
public record DnsSettings(InetSocketAddress address, String domain, NodeResolvers resolvers, Tools tools) {
  /** For the machine on which this process runs. The service proxy redirects queries to the port. */
  public static DnsSettings of(String address, String domain, NodeResolvers resolvers) {
    return new DnsSettings(new InetSocketAddress(InetAddress.ofLiteral(address), KubeletNodes.DNS_PORT), domain,
        resolvers, Tools.HERE);
  }
}
