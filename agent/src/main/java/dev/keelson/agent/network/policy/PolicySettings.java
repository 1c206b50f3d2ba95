package dev.keelson.agent.network.policy;

import dev.keelson.agent.linux.tool.Tools;

/** Settings of {@link NetworkPolicies}; {@code tools} runs programs in the node's network namespace. */
public record PolicySettings(String nodeName, Tools tools) {}
