/**
 * Linearizable reads: finds the log index that must be applied on this member before a read may be answered.
 *
 * <p>Start at {@link dev.keelson.raft.read.ReadIndexQueue} on every member, and at {@link
 * dev.keelson.raft.read.ConfirmationRounds} on the leader. The replica's loop owns the state.
 *
 * <p>It follows Raft §6.4: the leader takes its commit index, gets responses from a majority to heartbeats that it sent
 * after that, and then returns the index. Leader leases are not used, because clocks are not trusted.
 *
 * <p>Must not know: commands, the network, Ratis.
 */
@NullMarked
package dev.keelson.raft.read;

import org.jspecify.annotations.NullMarked;
