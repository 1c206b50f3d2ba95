/**
 * Serves kubelet's pod resources API, which shows monitoring agents and network plugins which container has which
 * devices.
 *
 * <p>Start at {@link dev.keelson.agent.device.podresources.PodResourcesService}. It runs on the gRPC server's
 * threads, and its only state is its metrics.
 *
 * <p>Must not know: the container runtime, and how devices are allocated.
 */
@NullMarked
package dev.keelson.agent.device.podresources;

import org.jspecify.annotations.NullMarked;
