package dev.keelson.orchestrator.pod;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.value.Quantity;
import java.util.Optional;
import java.util.function.Function;

/**
 * Computes the total resource requests and limits of a pod. Its containers run at the same time; init containers run
 * before them one after the other, and sidecars continue to run.
 */
public final class PodAmounts {
  private PodAmounts() {}

  public static Amounts requests(JsonNode spec) {
    return total(spec, PodAmounts::requestsOf).plus(Amounts.of(spec.path("overhead")));
  }

  /** The overhead is added only to resources that have a limit. */
  public static Amounts limits(JsonNode spec) {
    var limits = total(spec, PodAmounts::limitsOf);
    return limits.plus(Amounts.of(spec.path("overhead")).only(limits.positive().names()));
  }

  /** The limit of the pod's cgroup. Empty unless the pod itself or every container has a limit for the resource. */
  public static Optional<Quantity> cgroupLimit(JsonNode spec, String resource) {
    boolean limited = limitsOf(spec).isPositive(resource)
        || Containers.withResources(spec).stream().allMatch(each -> limitsOf(each).isPositive(resource));
    return limited ? limits(spec).find(resource) : Optional.empty();
  }

  /** Without the pod's overhead. */
  public static Amounts bareRequests(JsonNode spec) {
    return total(spec, PodAmounts::requestsOf);
  }

  /** Without the pod's overhead. */
  public static Amounts bareLimits(JsonNode spec) {
    return total(spec, PodAmounts::limitsOf);
  }

  /** The requests, with a default for each container that does not request a resource. */
  public static Amounts requests(JsonNode spec, Amounts defaults) {
    var together = together(spec, container -> requestsOf(container).over(defaults));
    return requestsOf(spec).over(together).plus(Amounts.of(spec.path("overhead")));
  }

  /** The requests of the containers together, without pod-level resources and overhead. */
  public static Amounts containerRequests(JsonNode spec) {
    return together(spec, PodAmounts::requestsOf);
  }

  /** The limits of the containers together, without pod-level resources and overhead. */
  public static Amounts containerLimits(JsonNode spec) {
    return together(spec, PodAmounts::limitsOf);
  }

  /** Whether {@code spec.resources} has a request or a limit. */
  public static boolean hasPodLevel(JsonNode spec) {
    return !spec.path("resources").path("requests").isEmpty() || !spec.path("resources").path("limits").isEmpty();
  }

  /** Of a container, or the pod-level requests of a pod's spec. */
  public static Amounts requestsOf(JsonNode container) {
    return Amounts.of(container.path("resources").path("requests"));
  }

  public static Amounts limitsOf(JsonNode container) {
    return Amounts.of(container.path("resources").path("limits"));
  }

  private static Amounts total(JsonNode spec, Function<JsonNode, Amounts> of) {
    // Pod-level resources replace the sum of the containers.
    return of.apply(spec).over(together(spec, of));
  }

  private static Amounts together(JsonNode spec, Function<JsonNode, Amounts> of) {
    var together = Amounts.NONE;
    for (var container : Containers.regular(spec)) {
      together = together.plus(of.apply(container));
    }
    var sidecars = Amounts.NONE;
    var before = Amounts.NONE;
    for (var container : Containers.initial(spec)) {
      var withThis = sidecars.plus(of.apply(container));
      sidecars = isSidecar(container) ? withThis : sidecars;
      before = before.max(withThis);
    }
    return together.plus(sidecars).max(before);
  }

  static boolean isSidecar(JsonNode container) {
    return container.path("restartPolicy").asText("").equals("Always");
  }
}
