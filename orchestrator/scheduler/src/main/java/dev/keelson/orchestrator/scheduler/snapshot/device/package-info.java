/**
 * The devices of ResourceSlices, and how much of them is allocated.
 *
 * <p>Start at {@link dev.keelson.orchestrator.scheduler.snapshot.device.DeviceObjects}. Devices and inventories are
 * immutable; a {@code Usage} and the {@code Selectors} belong to the worker "scheduler", or to the thread of one
 * request for an explanation.
 *
 * <p>Must not know: pods, plugins, clients, the clock.
 */
@NullMarked
package dev.keelson.orchestrator.scheduler.snapshot.device;

import org.jspecify.annotations.NullMarked;
