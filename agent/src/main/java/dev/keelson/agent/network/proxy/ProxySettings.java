package dev.keelson.agent.network.proxy;

import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.network.proxy.iptables.Layout;
import java.net.InetSocketAddress;
import java.util.Optional;

/**
 * Settings of the service proxy.
 *
 * @param nodeName the name of the Node object
 * @param mode the backend
 * @param layout the layout of chains in iptables mode
 * @param agentPort the port of the agent's API
 * @param dns where the node's DNS server listens; queries for port 53 of that address are redirected there
 * @param tools runs programs in the node's network namespace
 * @param disputed this node's pods that a service uses if it has no other endpoint
 */
public record ProxySettings(String nodeName, Mode mode, Layout layout, int agentPort,
    Optional<InetSocketAddress> dns, Tools tools, DisputedPods disputed) {
  public enum Mode {
    /** Uses nftables maps, whose lookup time does not depend on the number of services. */
    NFTABLES,
    /** Uses iptables chains with kube-proxy's names. */
    IPTABLES
  }
}
