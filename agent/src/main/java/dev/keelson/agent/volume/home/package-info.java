/**
 * The directories of local volumes on a node's disk, their size limits, and which pods use them.
 *
 * <p>Start at {@link dev.keelson.agent.volume.home.VolumeHomes}. The state is on the disk and in the mount table. The
 * classes are thread-safe, and run on the threads of pods, volume jobs and the provisioner.
 *
 * <p>Must not know: the API server, backups and moves.
 */
@NullMarked
package dev.keelson.agent.volume.home;

import org.jspecify.annotations.NullMarked;
