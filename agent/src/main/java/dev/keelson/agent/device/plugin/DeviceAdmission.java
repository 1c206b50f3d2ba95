package dev.keelson.agent.device.plugin;

import dev.keelson.orchestrator.pod.PodAmounts;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Admits pods by what the plugins list now, and not by the Node object, which lags behind. While a plugin is away for
 * less than the grace period, its pods are admitted and wait for it. Never blocks.
 */
public record DeviceAdmission(Allocations allocations) {
  /**
   * Returns the message with which the pod is rejected; empty if it is admitted.
   *
   * @param running the node's other pods that have not terminated
   */
  public Optional<String> refusal(Collection<Pod> running, Pod pod) {
    for (var resource : resources(pod)) {
      long needed = unallocated(pod, resource.name());
      if (resource.plugin().isPresent() && needed > 0) {
        var taken = Checkpoint.ids(
            running.stream().flatMap(other -> allocations.of(other.uid()).stream()), resource.name());
        long available = resource.healthy().stream().filter(id -> !taken.contains(id)).count()
            - running.stream().mapToLong(other -> unallocated(other, resource.name())).sum();
        if (needed > available) {
          return Optional.of(resource.shortage(needed, Math.max(0, available)).rejection());
        }
      }
    }
    return Optional.empty();
  }

  /** Returns the node for the other admission checks, without the resources that {@link #refusal} checks. */
  public Node withoutPluginResources(Node node, Pod pod) {
    var decided = resources(pod).stream().filter(resource -> !resource.expired()).map(Resource::name).toList();
    if (decided.isEmpty()) {
      return node;
    }
    var copy = node.copy();
    decided.forEach(copy.editStatus().editAllocatable().texts()::remove);
    return copy;
  }

  private List<Resource> resources(Pod pod) {
    return allocations.requests(pod).stream().map(Request::resource).distinct()
        .flatMap(name -> allocations.plugins().find(name).stream()).toList();
  }

  private long unallocated(Pod pod, String resource) {
    if (allocations.requests(pod).stream().noneMatch(request -> request.resource().equals(resource))) {
      return 0;
    }
    return Math.max(0, PodAmounts.bareRequests(pod.spec()).get(resource).value()
        - Checkpoint.ids(allocations.of(pod.uid()).stream(), resource).size());
  }
}
