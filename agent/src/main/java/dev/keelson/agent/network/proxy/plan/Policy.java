package dev.keelson.agent.network.proxy.plan;

import dev.keelson.agent.network.address.Network;
import java.util.List;
import java.util.Optional;

/**
 * Restrictions for the clients and endpoints of a service.
 *
 * @param affinitySeconds how long a client stays with its endpoint; 0 when it need not
 * @param innerLocal packets from the cluster stay on their node
 * @param outerLocal packets from outside stay on the node where they arrive, and keep their source address
 * @param sourceRanges who may use the load balancer's addresses: everybody if absent, nobody if the list is empty
 */
public record Policy(int affinitySeconds, boolean innerLocal, boolean outerLocal,
    Optional<List<Network>> sourceRanges) {}
