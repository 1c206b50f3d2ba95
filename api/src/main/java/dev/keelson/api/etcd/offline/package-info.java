/**
 * Reads, hashes, copies and migrates the data of stopped Keelson and etcd members, for {@code etcdutl}.
 *
 * <p>Start at {@link dev.keelson.api.etcd.offline.EtcdDatabase} for a file of etcd, and at
 * {@link dev.keelson.api.etcd.offline.StoppedMember} for a data directory. Nothing is kept between calls. The caller's
 * thread owns everything.
 *
 * <p>Must not know: the network, replication, how anything is printed.
 */
@NullMarked
package dev.keelson.api.etcd.offline;

import org.jspecify.annotations.NullMarked;
