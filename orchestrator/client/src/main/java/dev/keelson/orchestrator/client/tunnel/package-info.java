/**
 * The agent's end of the tunnel through which servers reach a node behind NAT, and the protocol of both ends.
 *
 * <p>Start at {@link dev.keelson.orchestrator.client.tunnel.TunnelClient}. It runs one worker for each server, and two
 * threads for each stream.
 *
 * <p>Must not know: what a stream carries, or when a server uses the tunnel.
 */
@NullMarked
package dev.keelson.orchestrator.client.tunnel;

import org.jspecify.annotations.NullMarked;
