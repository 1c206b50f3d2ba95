/**
 * Holds watch requests, and the encoded batches of events that watchers get.
 *
 * <p>Start at {@link dev.keelson.store.watch.event.WatchRequest}. Everything here is immutable.
 *
 * <p>Must not know: the hub, RocksDB.
 */
@NullMarked
package dev.keelson.store.watch.event;

import org.jspecify.annotations.NullMarked;
