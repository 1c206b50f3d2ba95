package dev.keelson.agent.network.proxy;

import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.network.proxy.iptables.Layout;
import java.net.InetSocketAddress;
import java.util.Optional;

/**
 * Settings of the service proxy.
 *
 * @param nodeName as the API has it
 * @param mode how the kernel is told
 * @param layout of chains, in the mode that has them
 * @param agentPort of the agent's API
 * @param dns where the node's DNS server listens; queries for port 53 of that address are redirected there
 * @param tools run where the node's network is
 */
public record ProxySettings(String nodeName, Mode mode, Layout layout, int agentPort,
    Optional<InetSocketAddress> dns, Tools tools) {
  /** The ways there are. */
  public enum Mode {
    /** Maps, in which a packet finds its service at once, however many there are. */
    NFTABLES,
    /** Chains under kube-proxy's names. */
    IPTABLES
  }
}
