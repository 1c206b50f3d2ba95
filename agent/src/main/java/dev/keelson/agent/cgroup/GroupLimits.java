package dev.keelson.agent.cgroup;

import java.util.Map;

/**
 * The limits of a control group.
 *
 * @param cpuQuota microseconds in each period, or {@link #NONE}
 * @param memoryBytes the memory limit, or {@link #NONE}
 * @param pidsMax the process limit, or {@link #NONE}
 * @param hugePages bytes by page size; a size that is absent has no limit
 */
record GroupLimits(long cpuShares, long cpuQuota, long memoryBytes, long pidsMax, Map<String, Long> hugePages) {
  static final long NONE = -1;

  static GroupLimits ofShares(long cpuShares) {
    return new GroupLimits(cpuShares, NONE, NONE, NONE, Map.of());
  }

  /** Returns these limits, raised to a cgroup's current ones where those are higher. */
  GroupLimits atLeast(AppliedLimits present) {
    return new GroupLimits(cpuShares, higher(cpuQuota, present.cpuQuota()),
        higher(memoryBytes, present.memoryBytes()), pidsMax, hugePages);
  }

  private static long higher(long one, long other) {
    return one == NONE || other == NONE ? NONE : Math.max(one, other);
  }
}
