package dev.keelson.agent.network.policy;

import dev.keelson.agent.linux.tool.Tools;

/**
 * Settings of {@link NetworkPolicies}.
 *
 * @param nodeName as the API has it
 * @param tools run where the node's network is
 */
public record PolicySettings(String nodeName, Tools tools) {}
