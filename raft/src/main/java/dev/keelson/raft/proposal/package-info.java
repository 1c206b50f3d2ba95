/**
 * The write path: a client's command waits here until it is in the log, and the client until it is applied.
 *
 * <p>Start at {@link dev.keelson.raft.proposal.Proposer} on every member, and at {@link
 * dev.keelson.raft.proposal.LogWriter} on the leader. The replica's loop owns both; only the {@link
 * dev.keelson.raft.proposal.PendingProposals} is shared with client and applying threads.
 *
 * <p>Exactly once: a proposal is bound to the term in which it was sent to a leader, and the leader appends it in that
 * term or not at all. Terms in a log only grow (Raft §5.3). So when an entry of a later term is applied while a
 * proposal still waits, the proposal is not in the log and never will be, and can safely be sent again.
 *
 * <p>Must not know: what a command means, the network, Ratis.
 */
@NullMarked
package dev.keelson.raft.proposal;

import org.jspecify.annotations.NullMarked;
