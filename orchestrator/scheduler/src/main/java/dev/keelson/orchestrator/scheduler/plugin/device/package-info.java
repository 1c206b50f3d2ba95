/**
 * Dynamic resource allocation: a pod runs where the devices of its ResourceClaims are available.
 *
 * <p>Start at {@link dev.keelson.orchestrator.scheduler.plugin.device.DynamicResources}.
 * {@link dev.keelson.orchestrator.scheduler.plugin.device.PodClaims} has the allocations for a pod on a node; the
 * caller writes them. Everything runs on the thread of one scheduling attempt, and no state outlives it.
 *
 * <p>Must not know: where claims and slices are stored, the clock.
 */
@NullMarked
package dev.keelson.orchestrator.scheduler.plugin.device;

import org.jspecify.annotations.NullMarked;
