/**
 * Versions of keys, and how to read them at any revision that is not compacted.
 *
 * <p>Start at {@link dev.keelson.store.mvcc.KeySpace}, the keys as of one revision. Everything runs on the caller's
 * thread, and one thread at a time uses a scan. Only {@code RangeCountCache} is shared.
 *
 * <p>Must not know: RocksDB, replication, threads, who may write.
 */
@NullMarked
package dev.keelson.store.mvcc;

import org.jspecify.annotations.NullMarked;
