/**
 * Announces load balancer IPs on the nodes' own network with ARP and NDP, each from one node at a time. In names, a
 * "card" is a network interface or its MAC address.
 *
 * <p>Start at {@link dev.keelson.agent.network.balancer.BalancerAddresses}. Which node announces an address is
 * a function of services and nodes ({@link dev.keelson.agent.network.balancer.AddressAssignment}), which every node
 * computes by itself. The state is in the kernel: the addresses of a device that is used for nothing else. The next two
 * nodes in line probe the address ({@link dev.keelson.agent.network.balancer.AddressProbe}), and stand in while it is
 * silent. The worker "rules of load balancers" changes the addresses, and the worker "address probe" probes.
 *
 * <p>{@link dev.keelson.agent.network.balancer.ApiAddress} announces the API's virtual address in the same way, in the
 * process of a server.
 *
 * <p>Must not know: who allocated the addresses, where the packets go.
 */
@NullMarked
package dev.keelson.agent.network.balancer;

import org.jspecify.annotations.NullMarked;
