/**
 * etcd's Lease service, and the expiry of leases on the leader.
 *
 * <p>Start at {@link dev.keelson.api.etcd.lease.LeaseService} for the RPCs and at
 * {@link dev.keelson.api.etcd.lease.LeaseKeeper} for the expiry. Leases are replicated state, but only the leader knows
 * when they expire, and only the leader proposes to revoke them. The keeper's loop owns the times; the responses of a
 * keep-alive stream are sent one after the other.
 *
 * <p>Must not know: RocksDB, Ratis, Netty's channels.
 */
@NullMarked
package dev.keelson.api.etcd.lease;

import org.jspecify.annotations.NullMarked;
