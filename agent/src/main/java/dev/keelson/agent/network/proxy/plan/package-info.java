/**
 * Computes where the packets of services go, from the perspective of one node. The rules are written from this.
 *
 * <p>Start at {@link dev.keelson.agent.network.proxy.plan.Planner}: it computes
 * {@link dev.keelson.agent.network.proxy.plan.PortPlan}s from a service, its endpoint slices and the node's location.
 * Only {@code ClusterAddresses} has state. Everything runs on the proxy's worker.
 *
 * <p>Must not know: how packets are routed there.
 */
@NullMarked
package dev.keelson.agent.network.proxy.plan;

import org.jspecify.annotations.NullMarked;
