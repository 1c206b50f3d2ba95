/**
 * Runs the jobs with which servers back up, restore, move and expand the local volumes of this node.
 *
 * <p>Start at {@link dev.keelson.agent.volume.job.VolumeJobs}. Each job has a platform thread, which an interrupt
 * cancels. The only durable state is the names of directories, so every job can be repeated after a kill.
 *
 * <p>Must not know: HTTP, the container runtime, and which job comes next.
 */
@NullMarked
package dev.keelson.agent.volume.job;

import org.jspecify.annotations.NullMarked;
