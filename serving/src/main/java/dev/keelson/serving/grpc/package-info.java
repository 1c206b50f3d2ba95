/**
 * Implements gRPC calls, deadlines and flow control on top of the HTTP server, and calls within the process.
 *
 * <p>Start at {@link dev.keelson.serving.grpc.GrpcRouter}, or within the process at
 * {@link dev.keelson.serving.grpc.InProcessCalls}. A call is owned by its connection's event loop.
 *
 * <p>Must not know: etcd, the store.
 */
@NullMarked
package dev.keelson.serving.grpc;

import org.jspecify.annotations.NullMarked;
