/**
 * Allocates addresses for services of type LoadBalancer, from a pool on the nodes' own network.
 *
 * <p>Start at {@link dev.keelson.orchestrator.controller.balancer.BalancerController}. It runs on a single worker. The
 * state is in the services' status; recent allocations are also kept in memory.
 *
 * <p>Must not know: how the addresses are announced. Nodes read them from the status of services.
 */
@NullMarked
package dev.keelson.orchestrator.controller.balancer;

import org.jspecify.annotations.NullMarked;
