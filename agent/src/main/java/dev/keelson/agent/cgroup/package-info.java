/**
 * Control groups: limits and usage of pods and containers.
 *
 * <p>Enter at {@link dev.keelson.agent.cgroup.PodCgroups}, which maintains the tree {@code kubepods} as kubelet does,
 * and at {@link dev.keelson.agent.cgroup.ContainerResources} for the limits that a container runtime needs. The state
 * is in the kernel. {@link dev.keelson.agent.cgroup.GroupTree} hides the difference between the two versions of control
 * groups, and {@link dev.keelson.agent.cgroup.GroupWriter} that between the drivers, of which {@link
 * dev.keelson.agent.cgroup.DriverChoice} picks one.
 *
 * <p>Must not know: the container runtime, the API's client.
 */
@NullMarked
package dev.keelson.agent.cgroup;

import org.jspecify.annotations.NullMarked;
