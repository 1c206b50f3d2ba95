/**
 * Watches of the v2 API's tree, each of which waits for one event or follows all of them.
 *
 * <p>Start at {@link dev.keelson.store.v2.watch.TreeHub}. One thread, the hub's loop, owns the list of watchers; it
 * shares each {@link dev.keelson.store.v2.watch.TreeWatcher} with the thread that writes to the client.
 *
 * <p>Must not know: HTTP, replication, RocksDB, clocks.
 */
@NullMarked
package dev.keelson.store.v2.watch;

import org.jspecify.annotations.NullMarked;
