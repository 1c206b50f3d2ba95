package dev.keelson.agent.eviction;

import dev.keelson.agent.linux.Footprint;
import dev.keelson.agent.stats.PodDiskUsage;
import dev.keelson.orchestrator.pod.PodAmounts;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.value.Quantity;
import java.util.Map;
import java.util.Optional;

/** Checks a pod's ephemeral storage limits, which eviction enforces because the kernel does not. */
final class StorageLimits {
  private static final String STORAGE = "ephemeral-storage";

  private StorageLimits() {}

  /** Whether the pod has any storage limit, so that its files must be counted. */
  static boolean applyTo(Pod pod) {
    return PodAmounts.limits(pod.spec()).isPositive(STORAGE) || pod.spec().volumes().stream()
        .anyMatch(volume -> volume.emptyDir().sizeLimit().orElse(Quantity.ZERO).amount().signum() > 0);
  }

  /** Returns kubelet's eviction message; empty if the pod is within its limits. */
  static Optional<String> excess(Pod pod, PodDiskUsage diskUsage) {
    var limit = PodAmounts.limits(pod.spec()).get(STORAGE);
    if (exceedsTotal(pod, diskUsage)) {
      return Optional.of(
          "Pod ephemeral local storage usage exceeds the total limit of containers " + limit.text() + ". ");
    }
    return containerExcess(pod, diskUsage.containers());
  }

  /** Whether the pod as a whole is over its limit. */
  static boolean exceedsTotal(Pod pod, PodDiskUsage diskUsage) {
    long limit = PodAmounts.limits(pod.spec()).get(STORAGE).value();
    return limit > 0 && diskUsage.total().bytes() > limit;
  }

  private static Optional<String> containerExcess(Pod pod, Map<String, Footprint> containers) {
    for (var container : pod.spec().containers()) {
      var name = container.name();
      var limit = PodAmounts.limitsOf(container).get(STORAGE);
      if (limit.value() > 0 && containers.getOrDefault(name, Footprint.NONE).bytes() > limit.value()) {
        return Optional.of(
            "Container " + name + " exceeded its local ephemeral storage limit \"" + limit.text() + "\". ");
      }
    }
    return Optional.empty();
  }
}
