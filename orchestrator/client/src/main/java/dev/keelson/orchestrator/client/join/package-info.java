/**
 * Tokens with which machines join a cluster as nodes or servers: their format, their objects in the API, and how a
 * joining machine verifies the cluster.
 *
 * <p>Start at {@link dev.keelson.orchestrator.client.join.JoinTicket} and
 * {@link dev.keelson.orchestrator.client.join.ClusterDiscovery}. Calls block the caller's thread, and share no state.
 *
 * <p>Must not know: what a machine does after it has joined.
 */
@NullMarked
package dev.keelson.orchestrator.client.join;

import org.jspecify.annotations.NullMarked;
