package dev.keelson.agent.eviction;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.agent.linux.Footprint;
import dev.keelson.agent.stats.PodDiskUsage;
import dev.keelson.orchestrator.pod.PodAmounts;
import dev.keelson.orchestrator.value.Quantity;
import java.util.Map;
import java.util.Optional;

/**
 * Checks whether a pod has written more than its limits allow. The kernel does not enforce them, so such a pod is
 * evicted.
 */
final class StorageLimits {
  private static final String STORAGE = "ephemeral-storage";

  private StorageLimits() {}

  /** Whether files must be counted at all. */
  static boolean concern(JsonNode pod) {
    if (PodAmounts.limits(pod.path("spec")).isPositive(STORAGE)) {
      return true;
    }
    for (var volume : pod.path("spec").path("volumes")) {
      if (limit(volume).isPresent()) {
        return true;
      }
    }
    return false;
  }

  /** Kubelet's eviction message; empty if the pod is within its limits. */
  static Optional<String> excess(JsonNode pod, PodDiskUsage diskUsage) {
    var limit = PodAmounts.limits(pod.path("spec")).get(STORAGE);
    if (exceedsTotal(pod, diskUsage)) {
      return Optional.of(
          "Pod ephemeral local storage usage exceeds the total limit of containers " + limit.text() + ". ");
    }
    return container(pod, diskUsage.containers());
  }

  /** Whether the pod as a whole is over its limit. */
  static boolean exceedsTotal(JsonNode pod, PodDiskUsage diskUsage) {
    long limit = PodAmounts.limits(pod.path("spec")).get(STORAGE).value();
    return limit > 0 && diskUsage.total().bytes() > limit;
  }

  private static Optional<String> container(JsonNode pod, Map<String, Footprint> containers) {
    for (var container : pod.path("spec").path("containers")) {
      var name = container.path("name").asText();
      var limit = PodAmounts.limitsOf(container).get(STORAGE);
      if (limit.value() > 0 && containers.getOrDefault(name, Footprint.NONE).bytes() > limit.value()) {
        return Optional.of(
            "Container " + name + " exceeded its local ephemeral storage limit \"" + limit.text() + "\". ");
      }
    }
    return Optional.empty();
  }

  private static Optional<Quantity> limit(JsonNode volume) {
    var text = volume.path("emptyDir").path("sizeLimit").asText("");
    return Optional.of(text).filter(given -> !given.isEmpty()).map(Quantity::parse)
        .filter(limit -> limit.amount().signum() > 0);
  }
}
