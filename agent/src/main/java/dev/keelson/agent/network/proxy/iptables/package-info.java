/**
 * Implements Services as iptables rules, in the chains of kube-proxy: for machines without nftables, and for people who
 * are used to them.
 *
 * <p>Start at {@link dev.keelson.agent.network.proxy.iptables.ServiceChains}, which creates
 * {@link dev.keelson.agent.network.proxy.iptables.Chains} in the format of {@code iptables-save}.
 * {@link dev.keelson.agent.network.proxy.iptables.RestoreScript} writes the difference between two states. All of it is
 * stateless, and runs on the proxy's worker.
 *
 * <p>Must not know: the API, how the text gets to the kernel.
 */
@NullMarked
package dev.keelson.agent.network.proxy.iptables;

import org.jspecify.annotations.NullMarked;
