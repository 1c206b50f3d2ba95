package dev.keelson.agent.cgroup;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.value.Quantity;

/** Computes the limits of a pod's control group. */
final class PodLimits {
  private PodLimits() {}

  /** @param pidsMax the same for every pod, or {@link GroupLimits#NONE} */
  static GroupLimits of(JsonNode pod, QosClass quality, long pidsMax, HugePages hugePages) {
    var pages = hugePages.limits(Amounts.podRequests(pod));
    if (quality == QosClass.BEST_EFFORT) {
      return new GroupLimits(CpuShare.SHARES_MIN, GroupLimits.NONE, GroupLimits.NONE, pidsMax, pages);
    }
    return new GroupLimits(CpuShare.shares(cpuMillis(pod)),
        Amounts.podLimit(pod, "cpu").map(cpu -> CpuShare.quota(cpu.milliValue())).orElse(GroupLimits.NONE),
        Amounts.podLimit(pod, "memory").map(Quantity::value).orElse(GroupLimits.NONE), pidsMax, pages);
  }

  static long cpuMillis(JsonNode pod) {
    return Amounts.podRequests(pod).getOrDefault("cpu", Quantity.ZERO).milliValue();
  }
}
