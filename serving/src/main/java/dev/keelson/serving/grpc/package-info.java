/**
 * gRPC on top of the HTTP server: calls, deadlines, flow control; also calls without a connection.
 *
 * <p>Enter at {@link dev.keelson.serving.grpc.GrpcRouter}, or within the process at {@link
 * dev.keelson.serving.grpc.InProcessCalls}. A call is owned by its connection's event loop.
 *
 * <p>Must not know: etcd, the store.
 */
@NullMarked
package dev.keelson.serving.grpc;

import org.jspecify.annotations.NullMarked;
