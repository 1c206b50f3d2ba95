/**
 * Sends and handles Raft's messages: the leader sends its log and heartbeats, a follower confirms what its disk has,
 * and candidates ask for votes.
 *
 * <p>Start at {@link dev.keelson.raft.ratis.rpc.PeerRpc}, which Ratis calls, or at
 * {@link dev.keelson.raft.ratis.rpc.Appenders} for the leader. The replica's loop handles what arrives; threads of
 * Ratis send, one for each follower. In the steady state, {@link dev.keelson.raft.ratis.rpc.LeaderAppends} uses Ratis'
 * log directly.
 *
 * <p>Must not know: how a replica is put together, the state machine, what an entry contains.
 */
@NullMarked
package dev.keelson.raft.ratis.rpc;

import org.jspecify.annotations.NullMarked;
