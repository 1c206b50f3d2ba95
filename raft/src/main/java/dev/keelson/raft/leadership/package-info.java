/**
 * Tracks which member leads, notifies others when that changes, and detects members that have failed.
 *
 * <p>Start at {@link dev.keelson.raft.leadership.Leadership}. The replica's loop owns the state. Events from Ratis only
 * cause it to read the current role again, so late or reordered events cannot leave a wrong one.
 *
 * <p>Must not know: commands, the network, Ratis.
 */
@NullMarked
package dev.keelson.raft.leadership;

import org.jspecify.annotations.NullMarked;
