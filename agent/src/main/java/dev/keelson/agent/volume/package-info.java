/**
 * Volumes: the directories and files that are mounted into a pod's containers.
 *
 * <p>Start at {@link dev.keelson.agent.volume.Volumes}. Each kind of volume is a
 * {@link dev.keelson.agent.volume.VolumeKind}, which creates its files in the pod's
 * {@link dev.keelson.agent.volume.PodDirectory}; that directory is deleted with the pod. The state is there and in the
 * kernel's mount table, where a restarted agent finds it. Only service account tokens are kept in memory. Each pod's
 * tasks set up its volumes under a lock for that pod, and the worker "volumes" updates their files every minute.
 *
 * <p>{@link dev.keelson.agent.volume.local} provisions volumes that outlive pods.
 *
 * <p>Must not know: container runtimes.
 */
@NullMarked
package dev.keelson.agent.volume;

import org.jspecify.annotations.NullMarked;
