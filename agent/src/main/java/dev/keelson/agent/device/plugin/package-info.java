/**
 * Device plugins: their registration, the devices that they list, and the allocation of these devices to containers.
 *
 * <p>Start at {@link dev.keelson.agent.device.plugin.DevicePlugins} for plugins and their devices, and at
 * {@link dev.keelson.agent.device.plugin.Allocations} for pods. Both are thread-safe. Each plugin has a thread that
 * receives its device lists; the allocations of a pod change only in that pod's tasks, and devices are taken only under
 * their resource's lock.
 *
 * <p>Must not know: the container runtime, and the life cycle of pods.
 */
@NullMarked
package dev.keelson.agent.device.plugin;

import org.jspecify.annotations.NullMarked;
