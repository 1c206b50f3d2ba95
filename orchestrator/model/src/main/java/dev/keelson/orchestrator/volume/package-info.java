/**
 * How volumes and claims refer to each other, which CSI driver serves a volume, and its names on a node. Shared by
 * controllers, the scheduler and agents.
 *
 * <p>Start at {@link dev.keelson.orchestrator.volume.VolumeMatch}. Stateless; runs on the caller's thread.
 *
 * <p>Must not know: who binds, attaches or mounts.
 */
@NullMarked
package dev.keelson.orchestrator.volume;

import org.jspecify.annotations.NullMarked;
