/**
 * Implements Services as nftables rules. The service of a packet is found by one map lookup, however many services
 * there are, and so is its endpoint. Only services with special options (affinity, local traffic, source ranges) have
 * chains of their own.
 *
 * <p>Start at {@link dev.keelson.agent.network.proxy.nftables.Rules}, which creates a
 * {@link dev.keelson.agent.network.firewall.RuleSet}. All of it is stateless, and runs on the proxy's worker.
 *
 * <p>Must not know: the API, how the text gets to the kernel.
 */
@NullMarked
package dev.keelson.agent.network.proxy.nftables;

import org.jspecify.annotations.NullMarked;
