package dev.keelson.orchestrator.pod;

import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.PodSpec;
import java.util.List;

/** The quality-of-service class of a pod, which follows from the CPU and memory requests and limits in its spec. */
public enum QosClass {
  GUARANTEED("Guaranteed"),
  BURSTABLE("Burstable"),
  BEST_EFFORT("BestEffort");

  private static final List<String> RESOURCES = List.of("cpu", "memory");

  private final String text;

  QosClass(String text) {
    this.text = text;
  }

  /**
   * A quantity of zero counts as not set, and a request that is not set as equal to the limit. Pod-level resources
   * replace those of the containers.
   */
  public static QosClass of(PodSpec spec) {
    boolean anySet = false;
    boolean allGuaranteed = true;
    var all = PodAmounts.hasPodLevel(spec) ? List.of(spec.resources())
        : Containers.withResources(spec).stream().map(Container::resources).toList();
    for (var resources : all) {
      var requests = Amounts.of(resources.requests());
      var limits = Amounts.of(resources.limits());
      for (var resource : RESOURCES) {
        anySet |= requests.isPositive(resource) || limits.isPositive(resource);
        allGuaranteed &= limits.isPositive(resource)
            && (!requests.isPositive(resource) || requests.get(resource).compareTo(limits.get(resource)) == 0);
      }
    }
    if (!anySet) {
      return BEST_EFFORT;
    }
    return allGuaranteed ? GUARANTEED : BURSTABLE;
  }

  /** The value of {@code status.qosClass}. */
  public String text() {
    return text;
  }
}
