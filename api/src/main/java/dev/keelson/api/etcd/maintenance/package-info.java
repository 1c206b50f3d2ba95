/**
 * The Maintenance service: Status, Alarm, Hash, HashKV, Defragment, MoveLeader, Downgrade. Snapshot is in
 * {@link dev.keelson.api.etcd.backup}.
 *
 * <p>Start at {@link dev.keelson.api.etcd.maintenance.MaintenanceService}. It is stateless. Calls start on their
 * connection's event loop, and hashes and defragmentation run on the thread for slow tasks.
 *
 * <p>Must not know: RocksDB, Ratis, HTTP.
 */
@NullMarked
package dev.keelson.api.etcd.maintenance;

import org.jspecify.annotations.NullMarked;
