package dev.keelson.orchestrator.pod;

import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.ContainerStatus;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodSpec;
import dev.keelson.orchestrator.types.core.v1.PodStatus;
import dev.keelson.orchestrator.types.core.v1.ResourceRequirements;
import dev.keelson.orchestrator.value.Quantity;
import dev.keelson.orchestrator.view.KeyedList;
import dev.keelson.orchestrator.view.MapView;

/** What a pod occupies during an in-place resize, when its spec and the resources in its status differ. */
public final class Resizing {
  private Resizing() {}

  /**
   * The pod's spec for {@link PodAmounts}, with the larger of the desired, the allocated and the actual resources.
   * The desired ones do not count if the node found them infeasible. Callers must not change the result: it is the
   * pod's own spec unless a resize is under way.
   */
  public static PodSpec effectiveSpec(Pod pod) {
    var spec = pod.spec();
    var status = pod.status();
    if (isSettled(spec, status)) {
      return spec;
    }
    boolean infeasible = isInfeasible(pod);
    var effective = spec.copy();
    for (var container : effective.containers()) {
      raise(container, status.containerStatuses(), infeasible);
    }
    for (var container : effective.initContainers()) {
      if (Containers.isSidecar(container)) {
        raise(container, status.initContainerStatuses(), infeasible);
      }
    }
    if (PodAmounts.hasPodLevel(spec) && status.hasResources()) {
      // The status also has totals of resources that only the containers set.
      var resources = effective.editResources();
      raise(resources, status.resources(), status.allocatedResources(), infeasible);
      resources.requests().keySet().retainAll(spec.resources().requests().keySet());
      resources.limits().keySet().retainAll(spec.resources().limits().keySet());
    }
    return effective;
  }

  /** Whether the node has permanently rejected the desired resources. */
  public static boolean isInfeasible(Pod pod) {
    return pod.status().conditions().stream().anyMatch(condition ->
        condition.type().equals("PodResizePending") && condition.reason().equals("Infeasible"));
  }

  /** Whether spec and status agree. Compares text only, so that the usual pod costs no copy and no parsing. */
  private static boolean isSettled(PodSpec spec, PodStatus status) {
    for (var container : spec.containers()) {
      if (!agree(container, status.containerStatuses())) {
        return false;
      }
    }
    for (var container : spec.initContainers()) {
      if (!agree(container, status.initContainerStatuses())) {
        return false;
      }
    }
    return !PodAmounts.hasPodLevel(spec) || agree(spec.resources(), status.resources(), status.allocatedResources());
  }

  private static boolean agree(Container container, KeyedList<ContainerStatus> statuses) {
    var status = statuses.find(container.name()).orElse(ContainerStatus.ABSENT);
    return agree(container.resources(), status.resources(), status.allocatedResources());
  }

  private static boolean agree(ResourceRequirements desired, ResourceRequirements actual, MapView<Quantity> allocated) {
    var requests = desired.requests().json();
    return !actual.isPresent() || (actual.requests().json().equals(requests)
        && actual.limits().json().equals(desired.limits().json())
        && (allocated.json().isMissingNode() || allocated.json().equals(requests)));
  }

  private static void raise(Container container, KeyedList<ContainerStatus> statuses, boolean infeasible) {
    statuses.find(container.name()).filter(ContainerStatus::hasResources).ifPresent(status ->
        raise(container.editResources(), status.resources(), status.allocatedResources(), infeasible));
  }

  private static void raise(
      ResourceRequirements desired, ResourceRequirements actual, MapView<Quantity> allocated, boolean infeasible) {
    var requests = Amounts.of(actual.requests()).max(Amounts.of(allocated));
    var limits = Amounts.of(actual.limits());
    if (!infeasible) {
      requests = Amounts.of(desired.requests()).max(requests);
      limits = Amounts.of(desired.limits()).max(limits);
    }
    desired.setRequests(requests.byName()).setLimits(limits.byName());
  }
}
