package dev.keelson.agent.cgroup;

import dev.keelson.orchestrator.pod.Amounts;
import dev.keelson.orchestrator.pod.PodAmounts;
import dev.keelson.orchestrator.pod.QosClass;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.Map;

/**
 * The resource limits of a container in the form that a container runtime expects.
 *
 * @param cpuQuota microseconds in each period; 0 without a limit
 * @param memoryLimitBytes 0 without a limit
 * @param oomScoreAdj the higher, the sooner the kernel kills the container when the machine is out of memory
 * @param files values for cgroup v2 files, by file name
 * @param hugePages bytes by page size, such as {@code 2MB}
 */
public record ContainerResources(long cpuShares, long cpuQuota, long cpuPeriod, long memoryLimitBytes, int oomScoreAdj,
    Map<String, String> files, Map<String, Long> hugePages) {
  private static final int OOM_GUARANTEED = -997;
  private static final int OOM_BEST_EFFORT = 1_000;
  private static final int OOM_BURSTABLE_MIN = 3;
  private static final int OOM_BURSTABLE_MAX = 999;
  private static final String NODE_CRITICAL = "system-node-critical";

  /** Computes the limits from the container's spec and the machine's total memory. */
  public static ContainerResources of(Pod pod, Container container, long machineMemoryBytes) {
    var limits = limits(pod, container);
    var requests = PodAmounts.requestsOf(container).withDefaults(limits); // a missing request defaults to the limit
    return new ContainerResources(CpuUnits.shares(requests.get("cpu").milliValue()),
        limits.isPositive("cpu") ? CpuUnits.quota(limits.get("cpu").milliValue()) : 0, CpuUnits.PERIOD,
        limits.get("memory").value(), oomScoreAdj(pod, container, machineMemoryBytes), Map.of(), Map.of());
  }

  /** A container without a limit of its own has the pod-level limit. */
  static Amounts limits(Pod pod, Container container) {
    return PodAmounts.limitsOf(container).positive().withDefaults(PodAmounts.limitsOf(pod.spec()));
  }

  ContainerResources withLimits(long cpuQuota, long memoryLimitBytes) {
    return new ContainerResources(cpuShares, cpuQuota, cpuPeriod, memoryLimitBytes, oomScoreAdj, files, hugePages);
  }

  /** Adds the settings that depend on the machine's kernel. */
  ContainerResources with(Map<String, String> files, Map<String, Long> hugePages) {
    return new ContainerResources(cpuShares, cpuQuota, cpuPeriod, memoryLimitBytes, oomScoreAdj, files, hugePages);
  }

  private static int oomScoreAdj(Pod pod, Container container, long machineMemory) {
    if (pod.spec().priorityClassName().equals(NODE_CRITICAL)) {
      return OOM_GUARANTEED;
    }
    return switch (QosClass.of(pod.spec())) {
      case GUARANTEED -> OOM_GUARANTEED;
      case BEST_EFFORT -> OOM_BEST_EFFORT;
      // The more memory a container requests, the later it is killed.
      case BURSTABLE -> Math.clamp(1_000 - memoryRequest(pod, container) / Math.max(1, machineMemory / 1_000),
          OOM_BURSTABLE_MIN, OOM_BURSTABLE_MAX);
    };
  }

  /** Returns the container's request plus an equal share of the pod-level request that no container claims. */
  private static long memoryRequest(Pod pod, Container container) {
    long own = PodAmounts.requestsOf(container).withDefaults(PodAmounts.limitsOf(container)).get("memory").value();
    var spec = pod.spec();
    long podRequest = PodAmounts.requestsOf(spec).get("memory").value();
    if (podRequest == 0) {
      return own;
    }
    long spare = Math.max(0, podRequest - PodAmounts.containerRequests(spec).get("memory").value());
    return own + spare / (spec.containers().size() + spec.initContainers().size());
  }
}
