/**
 * Adapts Apache Ratis: starts and stops its server, handles the callbacks of the state machine, and wires a replica.
 * Only this package and its subpackages use Ratis' server.
 *
 * <p>Start at {@link dev.keelson.raft.ratis.RatisReplica}. Ratis has its own threads. Their events are posted to the
 * replica's loop, except for applying, which stays on Ratis' updater thread.
 *
 * <p>Ratis' own linearizable read is not used: an isolated leader answered it with old values (version 3.3.0).
 *
 * <p>Must not know: RocksDB, etcd's services, what a command means.
 */
@NullMarked
package dev.keelson.raft.ratis;

import org.jspecify.annotations.NullMarked;
