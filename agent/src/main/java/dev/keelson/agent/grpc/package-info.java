/**
 * gRPC connections to other programs on the node, over Unix sockets.
 *
 * <p>Enter at {@link dev.keelson.agent.grpc.UnixChannel}. Whoever opens a channel closes it.
 *
 * <p>Must not know: the services that are called.
 */
@NullMarked
package dev.keelson.agent.grpc;

import org.jspecify.annotations.NullMarked;
