/**
 * Auto-compaction: the leader regularly compacts old history, by age or by number of revisions.
 *
 * <p>Start at {@link dev.keelson.api.etcd.compaction.AutoCompactor}. Its loop owns the state; the two schedules get
 * time and revisions as parameters.
 *
 * <p>Must not know: gRPC, RocksDB, Ratis.
 */
@NullMarked
package dev.keelson.api.etcd.compaction;

import org.jspecify.annotations.NullMarked;
