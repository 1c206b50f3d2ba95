/**
 * Counts what members send each other.
 *
 * <p>Start at {@link dev.keelson.raft.traffic.AppendTraffic}. The replica's loop and Ratis' threads write the counters
 * while statistics pages read them, so all classes are thread-safe.
 *
 * <p>Must not know: Ratis, what an entry contains.
 */
@NullMarked
package dev.keelson.raft.traffic;

import org.jspecify.annotations.NullMarked;
