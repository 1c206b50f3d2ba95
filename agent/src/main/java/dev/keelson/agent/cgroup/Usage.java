package dev.keelson.agent.cgroup;

import java.util.Map;

/**
 * The resource usage of a control group, including its children.
 *
 * @param cpuNanos since it was made
 * @param oomKills how often something in it was ended for want of memory
 * @param stalls by resource: cpu, memory and io; only cgroup v2 has them
 */
public record Usage(
    long cpuNanos, Memory memory, Throttling throttling, long pids, long oomKills, Map<String, Stalls> stalls) {
  public Usage {
    stalls = Map.copyOf(stalls);
  }

  public Usage(long cpuNanos, Memory memory, Throttling throttling, long pids, long oomKills) {
    this(cpuNanos, memory, throttling, pids, oomKills, Map.of());
  }

  /**
   * Its memory.
   *
   * @param usageBytes with files that are cached
   * @param inactiveFileBytes what of it the kernel takes back as soon as it is needed
   * @param rssBytes what is in no file
   * @param limitBytes 0 without a limit
   */
  public record Memory(long usageBytes, long inactiveFileBytes, long rssBytes, long cacheBytes, long pageFaults,
      long majorPageFaults, long limitBytes, long swapBytes) {
    /** What cannot be taken back. */
    public long workingSetBytes() {
      return Math.max(0, usageBytes - inactiveFileBytes);
    }
  }

  /** How often, and for how long, it had to wait because its quota was used up. */
  public record Throttling(long periods, long throttledPeriods, long throttledNanos) {}
}
