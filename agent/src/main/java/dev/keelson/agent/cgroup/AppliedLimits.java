package dev.keelson.agent.cgroup;

import java.util.Optional;

/**
 * The CPU and memory limits that are currently set on a cgroup.
 *
 * @param cpuQuota microseconds in each {@link CpuUnits#PERIOD}, or {@link GroupLimits#NONE}
 * @param memoryBytes the memory limit, or {@link GroupLimits#NONE}
 */
record AppliedLimits(long cpuQuota, long memoryBytes) {
  /** systemd rounds a quota up to a whole percent of a CPU. */
  private static final long QUOTA_STEP = CpuUnits.PERIOD / 100;

  /** The kernel rounds a limit down to whole pages, which have at most this size. */
  private static final long MEMORY_STEP = 65_536;

  /** Anything that is not positive means no limit. */
  static AppliedLimits of(long quota, long period, long memoryBytes) {
    return new AppliedLimits(quota > 0 && period > 0 ? quota * CpuUnits.PERIOD / period : GroupLimits.NONE,
        memoryBytes > 0 ? memoryBytes : GroupLimits.NONE);
  }

  /** Whether these are the limits that were asked for, after rounding. A limit that was not asked for is ignored. */
  boolean match(ContainerResources desired) {
    return isNear(cpuQuota, desired.cpuQuota(), QUOTA_STEP)
        && isNear(memoryBytes, desired.memoryLimitBytes(), MEMORY_STEP);
  }

  /** Returns the desired resources with only their decreases applied; empty if no limit decreases. */
  Optional<ContainerResources> decreases(ContainerResources desired) {
    boolean cpu = lowers(cpuQuota, desired.cpuQuota());
    boolean memory = lowers(memoryBytes, desired.memoryLimitBytes());
    return cpu || memory ? Optional.of(desired.withLimits(
        cpu ? desired.cpuQuota() : Math.max(0, cpuQuota), memory ? desired.memoryLimitBytes()
        : Math.max(0, memoryBytes))) : Optional.empty();
  }

  private static boolean lowers(long actual, long desired) {
    return desired > 0 && (actual == GroupLimits.NONE || desired < actual);
  }

  private static boolean isNear(long actual, long desired, long step) {
    return desired == 0 || (actual != GroupLimits.NONE && Math.abs(actual - desired) < step);
  }
}
