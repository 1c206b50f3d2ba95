/**
 * Implements {@code Maintenance.Snapshot}, which sends this member's state as a file that etcd's tools can restore.
 *
 * <p>Start at {@link dev.keelson.api.etcd.backup.SnapshotMethod}. Each call has its own thread, which writes a file in
 * the data directory, from one view of the store, and deletes it after sending it.
 * {@link dev.keelson.api.etcd.backup.StoreState} is the whole state in the store's own format, for the backups of a
 * Kubernetes cluster.
 *
 * <p>Must not know: how the store lays out its rows, bbolt's pages.
 */
@NullMarked
package dev.keelson.api.etcd.backup;

import org.jspecify.annotations.NullMarked;
