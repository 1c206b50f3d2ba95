/**
 * The directories that agents maintain for pods: atomic updates, ownership, and deletion that does not touch anything
 * else.
 *
 * <p>Start at {@link dev.keelson.agent.volume.files.VersionedFiles} and
 * {@link dev.keelson.agent.volume.files.Mounting}. The state is on disk and in the kernel's mount table. The code runs
 * on the caller's thread, under the lock of the pod or volume.
 *
 * <p>Must not know: kinds of volumes, the API's client.
 */
@NullMarked
package dev.keelson.agent.volume.files;

import org.jspecify.annotations.NullMarked;
