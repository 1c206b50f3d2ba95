/**
 * gRPC connections to other programs on the node, over Unix sockets.
 *
 * <p>Enter at {@link dev.keelson.agent.grpc.UnixChannel} or {@link dev.keelson.agent.grpc.UnixServer}. Whoever opens
 * one closes it.
 *
 * <p>Must not know: the services that are called or served.
 */
@NullMarked
package dev.keelson.agent.grpc;

import org.jspecify.annotations.NullMarked;
