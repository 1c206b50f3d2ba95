/**
 * Implements the pod network, in which every pod can reach every other pod at its own address, on any node.
 *
 * <p>Start at {@link dev.keelson.agent.network.podnetwork.PodNetwork}. It writes the CNI configuration for the
 * container runtime, sets routes and tunnels to the pods of other nodes, masquerades packets that leave the cluster,
 * and opens the machine's firewall for pods. The state is in the kernel and is read from there; the desired state is a
 * function of the nodes and of the results of {@link dev.keelson.agent.network.podnetwork.PathProbe}. The worker "rules
 * of the pod network" makes all changes; the probe has its own workers.
 *
 * <p>Must not know: services, the container runtime.
 */
@NullMarked
package dev.keelson.agent.network.podnetwork;

import org.jspecify.annotations.NullMarked;
