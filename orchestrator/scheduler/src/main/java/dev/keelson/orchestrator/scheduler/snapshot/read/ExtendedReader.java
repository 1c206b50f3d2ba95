package dev.keelson.orchestrator.scheduler.snapshot.read;

import dev.keelson.orchestrator.pod.Containers;
import dev.keelson.orchestrator.pod.PodAmounts;
import dev.keelson.orchestrator.scheduler.snapshot.ExtendedRequests;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.ArrayList;
import java.util.List;

/** Reads the requests of containers for extended resources. */
final class ExtendedReader {
  private ExtendedReader() {}

  static ExtendedRequests read(Pod pod) {
    var initial = pod.spec().initContainers();
    var containers = Containers.withResources(pod.spec());
    var items = new ArrayList<ExtendedRequests.Item>();
    for (int position = 0; position < containers.size(); position++) {
      var container = containers.get(position);
      boolean stays = position >= initial.size() || Containers.isSidecar(container);
      var requests = PodAmounts.requestsOf(container).positive().byName();
      for (var request : requests.entrySet()) {
        if (request.getKey().contains("/")) {
          items.add(new ExtendedRequests.Item(
              container.name(), position, stays, request.getKey(), request.getValue().value()));
        }
      }
    }
    return new ExtendedRequests(List.copyOf(items), pod.status().extendedResourceClaimStatus().resourceClaimName());
  }
}
