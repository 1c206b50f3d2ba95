/**
 * Replicates commands: they enter a Raft log and leave it in the same order on every member.
 *
 * <p>Start at {@link dev.keelson.raft.Replica}. This is the only module that uses Apache Ratis. One Netty event loop,
 * "the replica's loop", owns most state. Ratis' own threads write the log and apply entries.
 *
 * <p>Knows: commands and their bytes. Must not know: RocksDB, etcd's gRPC services, HTTP, what a command means.
 */
@NullMarked
package dev.keelson.raft;

import org.jspecify.annotations.NullMarked;
