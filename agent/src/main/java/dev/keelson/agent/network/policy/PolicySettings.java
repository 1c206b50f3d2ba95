package dev.keelson.agent.network.policy;

import dev.keelson.agent.linux.tool.Tools;

/**
 * Settings of {@link NetworkPolicies}.
 *
 * @param nodeName the name of the Node object
 * @param tools runs programs in the node's network namespace
 */
public record PolicySettings(String nodeName, Tools tools) {}
