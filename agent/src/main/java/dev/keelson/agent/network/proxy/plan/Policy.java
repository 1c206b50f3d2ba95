package dev.keelson.agent.network.proxy.plan;

import dev.keelson.agent.network.address.Network;
import java.util.List;
import java.util.Optional;

/**
 * Restrictions for the clients and endpoints of a service.
 *
 * @param affinitySeconds how long a client stays with its endpoint; 0 without session affinity
 * @param innerLocal {@code internalTrafficPolicy: Local}: packets from the cluster stay on their node
 * @param outerLocal {@code externalTrafficPolicy: Local}: packets from outside stay on the node where they arrive, and
 *     keep their source address
 * @param sourceRanges the clients that may use the load balancer's addresses: all if absent, none if the list is empty
 */
public record Policy(int affinitySeconds, boolean innerLocal, boolean outerLocal,
    Optional<List<Network>> sourceRanges) {}
