/**
 * Imports the data of an etcd: keys, leases, users and roles from its database are written to the log of a new cluster,
 * before clients can connect.
 *
 * <p>Start at {@link dev.keelson.api.etcd.takeover.EtcdImport}. etcd's files are only read. Several members may import
 * the same database at the same time. {@link dev.keelson.api.etcd.offline.EtcdWal} checks whether the database has all
 * that etcd acknowledged. The starting thread owns everything.
 *
 * <p>Must not know: HTTP, gRPC, how the store lays out its rows.
 */
@NullMarked
package dev.keelson.api.etcd.takeover;

import org.jspecify.annotations.NullMarked;
