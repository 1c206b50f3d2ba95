/**
 * {@code Maintenance.Snapshot}: the state of this member as a file that etcd's tools can restore.
 *
 * <p>Enter at {@link dev.keelson.api.etcd.backup.SnapshotMethod}. Each call writes a file beside the data, from one
 * view of the store, and deletes it after sending it. {@link dev.keelson.api.etcd.backup.StoreState} is the whole state
 * in the store's own format, for the backups of a Kubernetes cluster.
 *
 * <p>Must not know: how the store lays out its rows, bbolt's pages.
 */
@NullMarked
package dev.keelson.api.etcd.backup;

import org.jspecify.annotations.NullMarked;
