/**
 * Cluster DNS, on every node: services, pods and their hosts as in Kubernetes' DNS specification 1.1.0. Other queries
 * are forwarded to the name servers that the node has at the time.
 *
 * <p>Start at {@link dev.keelson.agent.network.dns.DnsProcess}, which runs
 * {@link dev.keelson.agent.network.dns.ClusterDns} in a process that outlives the agent, and sends it the services as a
 * {@link dev.keelson.agent.network.dns.RecordFeed}. There, one thread receives queries over UDP and answers those for
 * the cluster's names immediately; queries that have to wait for other servers get a virtual thread.
 * {@link dev.keelson.agent.network.dns.ServiceRecords} owns the names.
 *
 * <p>Must not know: how packets find a service.
 */
@NullMarked
package dev.keelson.agent.network.dns;

import org.jspecify.annotations.NullMarked;
