/**
 * The types of etcd's v2 API in the store: paths, nodes, events, commands, refusals, counters.
 *
 * <p>Start at {@link dev.keelson.store.v2.TreeCommand}, a change of the tree, and at {@link
 * dev.keelson.store.v2.TreeEvent}, which every response and every watcher gets. Everything here is an immutable value.
 *
 * <p>The tree has its own index, etcd's v2 index, and never changes the v3 revision. Times are nanoseconds since 1970;
 * the proposer of a command puts its own clock's time into it.
 *
 * <p>Must not know: RocksDB, replication, HTTP, clocks.
 */
@NullMarked
package dev.keelson.store.v2;

import org.jspecify.annotations.NullMarked;
