/**
 * Proxies connections from clients into containers, through the runtime's streaming server, which speaks SPDY/3.1 and
 * older versions of Kubernetes' WebSocket protocol.
 *
 * <p>Start at {@link dev.keelson.agent.server.stream.StreamProxy}. Protocols that both sides know are forwarded
 * unchanged. Newer ones are translated: WebSockets whose channels can be closed one by one, and SPDY inside of
 * WebSockets.
 *
 * <p>Each connection has two virtual threads, one for each direction.
 *
 * <p>Must not know: pods, and who the client is.
 */
@NullMarked
package dev.keelson.agent.server.stream;

import org.jspecify.annotations.NullMarked;
