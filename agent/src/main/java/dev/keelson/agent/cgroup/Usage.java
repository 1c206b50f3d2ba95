package dev.keelson.agent.cgroup;

import java.util.Map;

/**
 * The resource usage of a control group, including its children.
 *
 * @param cpuNanos the CPU time since the cgroup was created
 * @param oomKills the number of processes that the OOM killer has killed
 * @param stalls pressure stall information for cpu, memory and io; only cgroup v2 has them
 */
public record Usage(
    long cpuNanos, Memory memory, Throttling throttling, long pids, long oomKills, Map<String, PressureStalls> stalls) {
  public Usage {
    stalls = Map.copyOf(stalls);
  }

  public Usage(long cpuNanos, Memory memory, Throttling throttling, long pids, long oomKills) {
    this(cpuNanos, memory, throttling, pids, oomKills, Map.of());
  }

  /**
   * The memory usage of a cgroup.
   *
   * @param usageBytes the total, including the page cache
   * @param inactiveFileBytes the part of the total that the kernel can reclaim at once
   * @param rssBytes the anonymous memory
   * @param limitBytes 0 without a limit
   */
  public record Memory(long usageBytes, long inactiveFileBytes, long rssBytes, long cacheBytes, long pageFaults,
      long majorPageFaults, long limitBytes, long swapBytes) {
    /** Returns the memory that cannot be reclaimed. */
    public long workingSetBytes() {
      return Math.max(0, usageBytes - inactiveFileBytes);
    }
  }

  /** How often, and for how long, the cgroup was throttled because its CPU quota was used up. */
  public record Throttling(long periods, long throttledPeriods, long throttledNanos) {}
}
