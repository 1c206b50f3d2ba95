package dev.keelson.agent.cgroup;

import java.util.Optional;

/**
 * The CPU and memory limits that are currently set on a cgroup.
 *
 * @param cpuQuota microseconds in each {@link CpuShare#PERIOD}, or {@link GroupLimits#NONE}
 * @param memoryBytes the memory limit, or {@link GroupLimits#NONE}
 */
record Ceilings(long cpuQuota, long memoryBytes) {
  /** systemd rounds a quota up to a whole percent of a CPU. */
  private static final long QUOTA_STEP = CpuShare.PERIOD / 100;

  /** The kernel rounds a limit down to whole pages, which have at most this size. */
  private static final long MEMORY_STEP = 65_536;

  /** Anything that is not positive means no limit. */
  static Ceilings of(long quota, long period, long memoryBytes) {
    return new Ceilings(quota > 0 && period > 0 ? quota * CpuShare.PERIOD / period : GroupLimits.NONE,
        memoryBytes > 0 ? memoryBytes : GroupLimits.NONE);
  }

  /** Whether these are the limits that were asked for, after rounding. A limit that was not asked for is ignored. */
  boolean match(ContainerResources asked) {
    return isNear(cpuQuota, asked.cpuQuota(), QUOTA_STEP) && isNear(memoryBytes, asked.memoryLimitBytes(), MEMORY_STEP);
  }

  /** Returns the desired resources with only their decreases applied; empty if no limit decreases. */
  Optional<ContainerResources> decreases(ContainerResources asked) {
    boolean cpu = lowers(cpuQuota, asked.cpuQuota());
    boolean memory = lowers(memoryBytes, asked.memoryLimitBytes());
    return cpu || memory ? Optional.of(asked.withLimits(
        cpu ? asked.cpuQuota() : Math.max(0, cpuQuota), memory ? asked.memoryLimitBytes() : Math.max(0, memoryBytes)))
        : Optional.empty();
  }

  private static boolean lowers(long actual, long asked) {
    return asked > 0 && (actual == GroupLimits.NONE || asked < actual);
  }

  private static boolean isNear(long actual, long asked, long step) {
    return asked == 0 || (actual != GroupLimits.NONE && Math.abs(actual - asked) < step);
  }
}
