package dev.keelson.agent.runtime.container;

import dev.keelson.agent.cgroup.PodCgroups;
import dev.keelson.agent.device.DraClaims;
import dev.keelson.agent.device.plugin.Allocations;
import dev.keelson.agent.fencing.PodFence;
import dev.keelson.agent.metrics.PodMetrics;
import dev.keelson.agent.pod.environment.Environment;
import dev.keelson.agent.pod.environment.ReferencedObjects;
import dev.keelson.agent.pod.hook.Hooks;
import dev.keelson.agent.pod.probe.Prober;
import dev.keelson.agent.runtime.cri.Cri;
import dev.keelson.agent.volume.Volumes;

/** Everything that is needed to run a pod. */
public record PodDependencies(
    Cri cri, PodCgroups cgroups, Volumes volumes, ReferencedObjects objects, Environment environment, Prober prober,
    Hooks hooks, DraClaims devices, Allocations pluginDevices, PodMetrics metrics, PodFence fence) {}
