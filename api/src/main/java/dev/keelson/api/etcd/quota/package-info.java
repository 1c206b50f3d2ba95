/**
 * The quota: how much a member may store, and what happens when that is used up.
 *
 * <p>Start at {@link dev.keelson.api.etcd.quota.Quota}. {@link dev.keelson.api.etcd.quota.SpaceGuard} is called on
 * event loops; one thread measures the space.
 *
 * <p>Must not know: gRPC calls, RocksDB.
 */
@NullMarked
package dev.keelson.api.etcd.quota;

import org.jspecify.annotations.NullMarked;
