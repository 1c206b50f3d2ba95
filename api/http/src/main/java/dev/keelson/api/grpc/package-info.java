/**
 * gRPC on top of the HTTP server: calls, deadlines, flow control; also calls without a connection.
 *
 * <p>Enter at {@link dev.keelson.api.grpc.GrpcRouter}, or within the process at {@link
 * dev.keelson.api.grpc.InProcessCalls}. A call is owned by its connection's event loop.
 *
 * <p>Must not know: etcd, the store.
 */
@NullMarked
package dev.keelson.api.grpc;

import org.jspecify.annotations.NullMarked;
