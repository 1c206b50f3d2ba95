/**
 * Checks and repairs the files of the log before Ratis opens them: cuts off an incomplete entry at the end, forces
 * everything to disk, and names damaged files. Also records how far the log is applied, and copies a log.
 *
 * <p>Start at {@link dev.keelson.raft.disk.LogFiles}. During the start, the starting thread has exclusive access to the
 * files. Later they belong to Ratis. This package then only forces directory entries to disk, and rewrites the
 * configuration file on the thread that applies entries.
 *
 * <p>Must not know: who leads, what a command means.
 */
@NullMarked
package dev.keelson.raft.disk;

import org.jspecify.annotations.NullMarked;
