/**
 * Finds out which other nodes this one cannot reach over the pod network, without the API.
 *
 * <p>Start at {@link dev.keelson.agent.network.peer.PeerMonitor}. Its worker chooses the peers and reports the
 * results. Each {@link dev.keelson.agent.network.peer.PeerPath} has a worker that blocks while the path works.
 *
 * <p>Must not know: services, routes, or what follows from a result.
 */
@NullMarked
package dev.keelson.agent.network.peer;

import org.jspecify.annotations.NullMarked;
