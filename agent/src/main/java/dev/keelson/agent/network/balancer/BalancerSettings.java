package dev.keelson.agent.network.balancer;

import dev.keelson.agent.linux.tool.Tools;

/** Settings of {@link BalancerAddresses}, which announces on the interface that has {@code nodeAddress}. */
public record BalancerSettings(String nodeName, String nodeAddress, Tools tools) {}
