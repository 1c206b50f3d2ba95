/**
 * Tracks the expiry times of leases, by the leader's clock.
 *
 * <p>Start at {@link dev.keelson.store.lease.Lessor}. The caller passes in the time, and calls from one thread.
 *
 * <p>Must not know: clocks, threads, replication, RocksDB.
 */
@NullMarked
package dev.keelson.store.lease;

import org.jspecify.annotations.NullMarked;
