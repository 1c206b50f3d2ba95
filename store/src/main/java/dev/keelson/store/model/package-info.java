/**
 * Values that all packages of the store share: byte strings, key ranges, versions of keys, events, commits, leases,
 * members, alarms.
 *
 * <p>Start at {@link dev.keelson.store.model.KeyValue}. Everything here is immutable.
 *
 * <p>Knows: the wire format of etcd's {@code mvccpb.KeyValue}, because rows are stored in it. Must not know: RocksDB,
 * Ratis, gRPC, protobuf classes.
 */
@NullMarked
package dev.keelson.store.model;

import org.jspecify.annotations.NullMarked;
