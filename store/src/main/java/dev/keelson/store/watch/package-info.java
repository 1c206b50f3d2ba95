/**
 * Delivers committed changes from the store to clients, as ordered events.
 *
 * <p>Start at {@link dev.keelson.store.watch.WatchHub}. One thread, the hub's loop, owns everything except the
 * {@code ChangeQueue} and the counters. Reader threads read the history. Nothing is queued for a watcher that cannot
 * keep up: it reads from the history instead.
 *
 * <p>Knows: revisions, commits. Must not know: gRPC, HTTP, Raft, RocksDB.
 */
@NullMarked
package dev.keelson.store.watch;

import org.jspecify.annotations.NullMarked;
