/**
 * etcd's v2 API over HTTP: {@code /v2/keys}, {@code /v2/members}, {@code /v2/machines}, {@code /v2/stats}.
 *
 * <p>Start at {@link dev.keelson.api.etcd.v2.V2Api}, which finds the handler for a path. The only state is open
 * watches, which the tree's watch hub and their connections own.
 *
 * <p>Must not know: Netty's channels, RocksDB, Ratis, gRPC.
 */
@NullMarked
package dev.keelson.api.etcd.v2;

import org.jspecify.annotations.NullMarked;
