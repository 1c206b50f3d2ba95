package dev.keelson.agent.program;

import dev.keelson.agent.admission.Sysctls;
import dev.keelson.agent.eviction.EvictionPolicy;
import dev.keelson.agent.eviction.Threshold;
import dev.keelson.agent.node.machine.LinuxMachine;
import dev.keelson.agent.node.machine.Reserve;
import dev.keelson.agent.node.machine.Resource;
import dev.keelson.orchestrator.value.InvalidValue;
import dev.keelson.orchestrator.value.Quantity;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * How much of a machine pods may use.
 *
 * @param podPidsMax the limit of processes and threads per pod; none unless it is positive
 * @param reserved the resources reserved for the system and the agent
 * @param sysctls the sysctls that pods may set
 */
record Limits(
    int podsMax, long podPidsMax, Map<String, Quantity> reserved, EvictionPolicy eviction, Sysctls sysctls) {
  /** Linux's PID_MAX_LIMIT: the kernel refuses a higher limit for a cgroup, so no pod would start. */
  private static final long PIDS_MAX = 4 << 20;

  /** Parses the flags, or fails with a message for the operator. */
  static Limits of(int podsMax, long podPidsMax, Map<String, String> reserved, EvictionPolicy eviction,
      List<String> sysctls) throws IOException {
    if (podPidsMax > PIDS_MAX) {
      throw new IOException("--pod-max-pids: Linux has at most " + PIDS_MAX + " processes, not " + podPidsMax
          + ": give fewer, or -1 for no limit");
    }
    var quantities = new HashMap<String, Quantity>();
    for (var entry : reserved.entrySet()) {
      try {
        quantities.put(entry.getKey(), Quantity.parse(entry.getValue()));
      } catch (InvalidValue invalid) {
        throw new IOException("--system-reserved: \"" + entry.getValue() + "\" is not a valid quantity of "
            + entry.getKey() + ": write it like 500m or 1Gi", invalid);
      }
    }
    return new Limits(podsMax, podPidsMax, Map.copyOf(quantities), eviction, allowed(sysctls));
  }

  private static Sysctls allowed(List<String> patterns) throws IOException {
    try {
      return new Sysctls(patterns);
    } catch (IllegalArgumentException invalid) {
      throw new IOException("--allowed-unsafe-sysctls: " + invalid.getMessage(), invalid);
    }
  }

  /** Hard eviction thresholds are not allocatable either. */
  Reserve reserve(LinuxMachine machine) {
    return new Reserve(reserved, Threshold.minimumFree(eviction.hard(), Resource.MEMORY, machine.memoryBytes()),
        Threshold.minimumFree(eviction.hard(), Resource.DISK, machine.diskBytes()));
  }
}
