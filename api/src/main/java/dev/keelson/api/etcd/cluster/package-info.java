/**
 * The list of members and its changes, for both APIs, and the Cluster service.
 *
 * <p>Start at {@link dev.keelson.api.etcd.cluster.MemberChanges}. The list itself is in the store. Any thread may call
 * in; queries to other members run on threads of their own.
 *
 * <p>Must not know: RocksDB, Ratis, HTTP.
 */
@NullMarked
package dev.keelson.api.etcd.cluster;

import org.jspecify.annotations.NullMarked;
