/**
 * The Services of cluster DNS: hands kube-dns over to DNS pods, and routes the DNS queries of nodes without an agent to
 * the agents.
 *
 * <p>Start at {@link dev.keelson.orchestrator.controller.dns.ClusterDnsController}. It runs on the workers of its
 * control loop. All state is in the API.
 *
 * <p>Must not know: the DNS protocol, and the rules on nodes.
 */
@NullMarked
package dev.keelson.orchestrator.controller.dns;

import org.jspecify.annotations.NullMarked;
