/**
 * etcd's v3 calls as plain bytes, with as little CPU as grpc-java allows: requests are encoded once and then modified,
 * and large responses are parsed without building objects.
 *
 * <p>Start at {@link dev.keelson.bench.wire.Connections} and {@link dev.keelson.bench.wire.Methods}. Connections and
 * the server own their event loops; everything else is stateless.
 *
 * <p>Must not know: workloads, processes, clocks.
 */
@NullMarked
package dev.keelson.bench.wire;

import org.jspecify.annotations.NullMarked;
