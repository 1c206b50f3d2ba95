/**
 * Control groups: limits and usage of pods and containers.
 *
 * <p>Start at {@link dev.keelson.agent.cgroup.PodCgroups}, which maintains the tree {@code kubepods} as kubelet
 * does, and at {@link dev.keelson.agent.cgroup.ContainerResources} for the limits that a container runtime needs. The
 * state is in the kernel; the package has no threads, and any thread may call it.
 * {@link dev.keelson.agent.cgroup.GroupTree} hides the difference between cgroup v1 and v2, and
 * {@link dev.keelson.agent.cgroup.GroupWriter} the difference between the drivers, of which
 * {@link dev.keelson.agent.cgroup.DriverChoice} picks one.
 *
 * <p>Must not know: the container runtime, the API's client.
 */
@NullMarked
package dev.keelson.agent.cgroup;

import org.jspecify.annotations.NullMarked;
