/**
 * The directories of local volumes on a node's disk, their size limits, and which pods use them.
 *
 * <p>Enter at {@link dev.keelson.agent.volume.home.Homes}. The state is on the disk and in the mount table. Any thread.
 *
 * <p>Must not know: the API server, backups and moves.
 */
@NullMarked
package dev.keelson.agent.volume.home;

import org.jspecify.annotations.NullMarked;
