package dev.keelson.agent.network.balancer;

import dev.keelson.agent.linux.tool.Tools;

/**
 * Settings of {@link BalancerAddresses}.
 *
 * @param nodeName as the API has it
 * @param nodeAddress of the card on whose network they are
 * @param tools run where the node's network is
 */
public record BalancerSettings(String nodeName, String nodeAddress, Tools tools) {}
