/**
 * Finds out whether this member's keys differ from those of the others, by comparing hashes. Each member judges only
 * itself, so it needs no leader, and nobody has to tell it.
 *
 * <p>Enter at {@link dev.keelson.api.etcd.corruption.CorruptionCheck}. Its loop owns the state.
 *
 * <p>Must not know: gRPC, RocksDB, Ratis.
 */
@NullMarked
package dev.keelson.api.etcd.corruption;

import org.jspecify.annotations.NullMarked;
