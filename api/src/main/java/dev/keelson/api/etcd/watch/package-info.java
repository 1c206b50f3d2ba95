/**
 * etcd's Watch service: one stream carries many watchers.
 *
 * <p>Start at {@link dev.keelson.api.etcd.watch.WatchService}. The watch hub's loop owns a stream's state and is the
 * only thread that sends on it; requests are passed to that loop one at a time.
 *
 * <p>Knows: gRPC calls, the hub. Must not know: Netty's channels, RocksDB, Ratis, how the hub finds its events.
 */
@NullMarked
package dev.keelson.api.etcd.watch;

import org.jspecify.annotations.NullMarked;
