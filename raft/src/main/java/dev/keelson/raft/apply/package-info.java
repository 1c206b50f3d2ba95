/**
 * Applies committed log entries to the state machine and completes the proposals that wait for them.
 *
 * <p>Start at {@link dev.keelson.raft.apply.EntryApplier}. Ratis' updater thread applies entries, while another thread
 * installs checkpoints, so the state machine is guarded by one lock, the {@link dev.keelson.raft.apply.ApplierGate}.
 *
 * <p>Must not know: what a command means, the network, Ratis.
 */
@NullMarked
package dev.keelson.raft.apply;

import org.jspecify.annotations.NullMarked;
