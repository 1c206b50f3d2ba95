package dev.keelson.agent.cgroup;

/** Converts CPU quantities to the kernel's units. */
final class CpuUnits {
  /** The kernel's bounds of {@code cpu.shares}. */
  static final long SHARES_MIN = 2;
  static final long SHARES_MAX = 262_144;

  /** The CFS period, in microseconds. */
  static final long PERIOD = 100_000;

  private static final long QUOTA_MIN = 1_000;
  private static final long SHARES_PER_CPU = 1_024;
  private static final long MILLIS_PER_CPU = 1_000;

  private CpuUnits() {}

  static long shares(long millis) {
    return Math.clamp(millis * SHARES_PER_CPU / MILLIS_PER_CPU, SHARES_MIN, SHARES_MAX);
  }

  /** Converts millicores to microseconds per {@link #PERIOD}. */
  static long quota(long millis) {
    return Math.max(QUOTA_MIN, millis * PERIOD / MILLIS_PER_CPU);
  }

  /** Converts {@code cpu.shares} to the {@code cpu.weight} of cgroup v2, from 1 to 10000. */
  static long weight(long shares) {
    return 1 + (shares - SHARES_MIN) * 9_999 / (SHARES_MAX - SHARES_MIN);
  }
}
