/**
 * The service proxy of a node: routes packets for services to pods.
 *
 * <p>Start at {@link dev.keelson.agent.network.proxy.ServiceProxy}.
 * {@link dev.keelson.agent.network.proxy.plan} reads services and endpoint slices;
 * {@link dev.keelson.agent.network.proxy.nftables} or {@link dev.keelson.agent.network.proxy.iptables} computes the
 * rules. All of these are functions. The worker "rules of services" calls them, remembers what was applied last, and
 * changes the kernel's rules to the desired ones.
 *
 * <p>Must not know: the content of a rule.
 */
@NullMarked
package dev.keelson.agent.network.proxy;

import org.jspecify.annotations.NullMarked;
