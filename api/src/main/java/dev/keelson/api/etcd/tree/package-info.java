/**
 * The tree of the v2 API for its HTTP handlers: reads, changes and watches on this member, and the expiry of nodes on
 * the leader.
 *
 * <p>Start at {@link dev.keelson.api.etcd.tree.TreeService}. The sweeper's loop owns its times; all other state is in
 * the store, the log and the watch hub.
 *
 * <p>Must not know: HTTP, JSON, RocksDB.
 */
@NullMarked
package dev.keelson.api.etcd.tree;

import org.jspecify.annotations.NullMarked;
