package dev.keelson.agent.cgroup;

import dev.keelson.orchestrator.pod.PodAmounts;
import dev.keelson.orchestrator.pod.QosClass;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.value.Quantity;

/** Computes the limits of a pod's control group. */
final class PodLimits {
  private PodLimits() {}

  /** @param pidsMax the process limit of every pod, or {@link GroupLimits#NONE} */
  static GroupLimits of(Pod pod, QosClass qosClass, long pidsMax, HugePages hugePages) {
    var spec = pod.spec();
    var pages = hugePages.limits(PodAmounts.requests(spec));
    if (qosClass == QosClass.BEST_EFFORT) {
      return new GroupLimits(CpuUnits.SHARES_MIN, GroupLimits.NONE, GroupLimits.NONE, pidsMax, pages);
    }
    return new GroupLimits(CpuUnits.shares(cpuMillis(pod)),
        PodAmounts.cgroupLimit(spec, "cpu").map(cpu -> CpuUnits.quota(cpu.milliValue())).orElse(GroupLimits.NONE),
        PodAmounts.cgroupLimit(spec, "memory").map(Quantity::value).orElse(GroupLimits.NONE), pidsMax, pages);
  }

  static long cpuMillis(Pod pod) {
    return PodAmounts.requests(pod.spec()).get("cpu").milliValue();
  }
}
