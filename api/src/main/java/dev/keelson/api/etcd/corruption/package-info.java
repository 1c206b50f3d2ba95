/**
 * Finds out whether this member's keys differ from those of the others, by comparing hashes. Each member judges only
 * itself, so it needs no leader, and no notification.
 *
 * <p>Start at {@link dev.keelson.api.etcd.corruption.CorruptionCheck}. Its loop schedules the checks, and hashes are
 * computed on the thread for slow tasks.
 *
 * <p>Must not know: gRPC, RocksDB, Ratis.
 */
@NullMarked
package dev.keelson.api.etcd.corruption;

import org.jspecify.annotations.NullMarked;
