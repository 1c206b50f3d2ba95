/**
 * Plugins for volumes: a pod runs where its volumes are accessible or can be provisioned.
 *
 * <p>Start at {@link dev.keelson.orchestrator.scheduler.plugin.volume.VolumeBinding}. Plugins are immutable, and run on
 * the caller's thread. {@link dev.keelson.orchestrator.scheduler.plugin.volume.VolumeChoice} has the volumes for a pod
 * on a node; the caller writes them.
 *
 * <p>Must not know: where claims and volumes are stored.
 */
@NullMarked
package dev.keelson.orchestrator.scheduler.plugin.volume;

import org.jspecify.annotations.NullMarked;
