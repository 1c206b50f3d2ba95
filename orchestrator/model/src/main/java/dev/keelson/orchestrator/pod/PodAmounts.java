package dev.keelson.orchestrator.pod;

import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.PodSpec;
import dev.keelson.orchestrator.value.Quantity;
import java.util.Optional;
import java.util.function.Function;

/**
 * Computes the total resource requests and limits of a pod. Its containers run at the same time; init containers run
 * before them one after the other, and sidecars continue to run.
 */
public final class PodAmounts {
  private PodAmounts() {}

  public static Amounts requests(PodSpec spec) {
    return bareRequests(spec).plus(Amounts.of(spec.overhead()));
  }

  /** The overhead is added only to resources that have a limit. */
  public static Amounts limits(PodSpec spec) {
    var limits = bareLimits(spec);
    return limits.plus(Amounts.of(spec.overhead()).only(limits.positive().names()));
  }

  /** The limit of the pod's cgroup. Empty unless the pod itself or every container has a limit for the resource. */
  public static Optional<Quantity> cgroupLimit(PodSpec spec, String resource) {
    boolean limited = limitsOf(spec).isPositive(resource)
        || Containers.withResources(spec).stream().allMatch(each -> limitsOf(each).isPositive(resource));
    return limited ? limits(spec).find(resource) : Optional.empty();
  }

  /** Excludes the pod's overhead. */
  public static Amounts bareRequests(PodSpec spec) {
    return requestsOf(spec).withDefaults(containerRequests(spec));
  }

  /** Excludes the pod's overhead. */
  public static Amounts bareLimits(PodSpec spec) {
    return limitsOf(spec).withDefaults(containerLimits(spec));
  }

  /** The requests, with a default for each container that does not request a resource. */
  public static Amounts requests(PodSpec spec, Amounts defaults) {
    var aggregate = aggregate(spec, container -> requestsOf(container).withDefaults(defaults));
    return requestsOf(spec).withDefaults(aggregate).plus(Amounts.of(spec.overhead()));
  }

  /** The requests of the containers together, without pod-level resources and overhead. */
  public static Amounts containerRequests(PodSpec spec) {
    return aggregate(spec, PodAmounts::requestsOf);
  }

  /** The limits of the containers together, without pod-level resources and overhead. */
  public static Amounts containerLimits(PodSpec spec) {
    return aggregate(spec, PodAmounts::limitsOf);
  }

  /** Whether {@code spec.resources} has a request or a limit. */
  public static boolean hasPodLevel(PodSpec spec) {
    return !spec.resources().requests().isEmpty() || !spec.resources().limits().isEmpty();
  }

  /** The pod-level requests, which replace the sum of the containers. */
  public static Amounts requestsOf(PodSpec spec) {
    return Amounts.of(spec.resources().requests());
  }

  public static Amounts requestsOf(Container container) {
    return Amounts.of(container.resources().requests());
  }

  /** The pod-level limits, which replace the sum of the containers. */
  public static Amounts limitsOf(PodSpec spec) {
    return Amounts.of(spec.resources().limits());
  }

  public static Amounts limitsOf(Container container) {
    return Amounts.of(container.resources().limits());
  }

  private static Amounts aggregate(PodSpec spec, Function<Container, Amounts> amountsOf) {
    var aggregate = Amounts.NONE;
    for (var container : spec.containers()) {
      aggregate = aggregate.plus(amountsOf.apply(container));
    }
    var sidecars = Amounts.NONE;
    var initPeak = Amounts.NONE;
    for (var container : spec.initContainers()) {
      var withThis = sidecars.plus(amountsOf.apply(container));
      sidecars = Containers.isSidecar(container) ? withThis : sidecars;
      initPeak = initPeak.max(withThis);
    }
    return aggregate.plus(sidecars).max(initPeak);
  }
}
