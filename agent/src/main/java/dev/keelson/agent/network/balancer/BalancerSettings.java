package dev.keelson.agent.network.balancer;

import dev.keelson.agent.linux.tool.Tools;

/**
 * Settings of {@link BalancerAddresses}.
 *
 * @param nodeName the name of the Node object
 * @param nodeAddress the node's IP address on the interface on which load balancer IPs are announced
 * @param tools runs programs in the node's network namespace
 */
public record BalancerSettings(String nodeName, String nodeAddress, Tools tools) {}
