/**
 * gRPC connections to other programs on the node, over Unix sockets.
 *
 * <p>Start at {@link dev.keelson.agent.grpc.UnixChannel} or {@link dev.keelson.agent.grpc.UnixServer}. Each has
 * a Netty event loop thread, so the caller must close it. Calls block the caller's thread; a server runs each call on a
 * new thread.
 *
 * <p>Must not know: the services that are called or served.
 */
@NullMarked
package dev.keelson.agent.grpc;

import org.jspecify.annotations.NullMarked;
