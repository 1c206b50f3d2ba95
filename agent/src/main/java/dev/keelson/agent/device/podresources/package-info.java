/**
 * kubelet's pod resources API: tells monitoring agents and network plugins which container has which devices.
 *
 * <p>Enter at {@link dev.keelson.agent.device.podresources.PodResourcesService}. Its only state is its metrics.
 *
 * <p>Must not know: the container runtime, and how devices are allocated.
 */
@NullMarked
package dev.keelson.agent.device.podresources;

import org.jspecify.annotations.NullMarked;
