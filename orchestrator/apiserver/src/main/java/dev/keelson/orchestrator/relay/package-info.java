/**
 * Forwards requests to the nodes' agents, and to pods and services.
 *
 * <p>Start at {@link dev.keelson.orchestrator.relay.Relay}. It runs on the request's thread, and an upgraded connection
 * gets a second thread for the other direction. Each connection serves one request. After a protocol upgrade, bytes are
 * forwarded unchanged: exec, attach and port-forward are between the client and the agent, over SPDY or WebSocket. An
 * agent that cannot be reached directly is reached through {@link dev.keelson.orchestrator.relay.NodeTunnels}.
 *
 * <p>Must not know: what kubelets do.
 */
@NullMarked
package dev.keelson.orchestrator.relay;

import org.jspecify.annotations.NullMarked;
