package dev.keelson.agent.network.dns;

import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.pod.environment.NodeResolvers;
import dev.keelson.orchestrator.object.KubeletNodes;
import java.net.InetAddress;
import java.net.InetSocketAddress;

/**
 * Settings of a node's DNS server.
 *
 * @param address the address at which the server listens; the IP address is added to the loopback device
 * @param domain the cluster domain, usually {@code cluster.local}
 * @param resolvers names the servers to which queries for all other names are forwarded
 * @param tools runs programs in the node's network namespace
 */
public record DnsSettings(InetSocketAddress address, String domain, NodeResolvers resolvers, Tools tools) {
  /** Returns the settings for this machine. The service proxy redirects queries to the server's port. */
  public static DnsSettings of(String address, String domain, NodeResolvers resolvers) {
    return new DnsSettings(new InetSocketAddress(InetAddress.ofLiteral(address), KubeletNodes.DNS_PORT), domain,
        resolvers, Tools.HOST);
  }
}
