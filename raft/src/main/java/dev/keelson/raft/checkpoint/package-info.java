/**
 * Flushes the state, purges the log, and transfers the whole state to members for which entries are no longer
 * available.
 *
 * <p>Start at {@link dev.keelson.raft.checkpoint.LogKeeper}, whose worker flushes and installs. Each checkpoint is sent
 * by a thread of its own, one at a time.
 *
 * <p>The old state is only replaced when the checkpoint is completely on the receiver's disk, and the state machine is
 * replaced before the log. So a crash leaves either the old state with the old log, or the new state with one of the
 * two.
 *
 * <p>Must not know: what a command means, Ratis' server.
 */
@NullMarked
package dev.keelson.raft.checkpoint;

import org.jspecify.annotations.NullMarked;
