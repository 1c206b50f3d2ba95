package dev.keelson.agent.device.plugin;

import dev.keelson.agent.node.ReportedResources;
import dev.keelson.orchestrator.pod.Containers;
import dev.keelson.orchestrator.pod.PodClaims;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.ArrayList;
import java.util.List;

/**
 * A container's limit of an extended resource.
 *
 * @param position the container's position in the pod's start order
 * @param stays false for an init container that has exited when the next container starts
 */
record Request(String container, String resource, long count, int position, boolean stays) {
  /** Returns a pod's requests, except those that a ResourceClaim satisfies. */
  static List<Request> of(Pod pod) {
    var requests = new ArrayList<Request>();
    int position = 0;
    for (var container : Containers.withResources(pod.spec())) {
      boolean stays = position >= pod.spec().initContainers().size() || Containers.isSidecar(container);
      var limits = container.resources().limits();
      for (var resource : limits.keySet()) {
        if (ReportedResources.isExtended(resource) && !PodClaims.providesResource(pod, resource)) {
          requests.add(new Request(container.name(), resource, limits.getOrZero(resource).value(), position, stays));
        }
      }
      position++;
    }
    requests.removeIf(request -> request.count() <= 0);
    return requests;
  }

  /** Whether both containers may run at the same time, and therefore need different devices. */
  boolean overlaps(Request other) {
    return position < other.position ? stays : other.stays;
  }
}
