/**
 * gRPC connections to the client URLs of a cluster, for v3 discovery and {@code etcd grpc-proxy}.
 *
 * <p>gRPC's threads own the connections.
 *
 * <p>Must not know: what the calls are for.
 */
@NullMarked
package dev.keelson.api.etcd.client;

import org.jspecify.annotations.NullMarked;
