package dev.keelson.agent.device.plugin;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.agent.node.ReportedResources;
import dev.keelson.orchestrator.pod.PodClaims;
import dev.keelson.orchestrator.value.Quantity;
import java.util.ArrayList;
import java.util.List;

/**
 * A container's limit of an extended resource.
 *
 * @param position of the container in the order in which those of the pod start
 * @param stays false for an init container that has exited when the next container starts
 */
record Request(String container, String resource, long count, int position, boolean stays) {
  /** Without those that a ResourceClaim satisfies. */
  static List<Request> of(JsonNode pod) {
    var requests = new ArrayList<Request>();
    int position = 0;
    for (var list : List.of("initContainers", "containers")) {
      for (var container : pod.path("spec").path(list)) {
        var name = container.path("name").asText();
        boolean stays = list.equals("containers") || container.path("restartPolicy").asText().equals("Always");
        for (var limit : container.path("resources").path("limits").properties()) {
          if (ReportedResources.isExtended(limit.getKey()) && !PodClaims.provide(pod, limit.getKey())) {
            long count = Quantity.parse(limit.getValue().asText()).value();
            requests.add(new Request(name, limit.getKey(), count, position, stays));
          }
        }
        position++;
      }
    }
    requests.removeIf(request -> request.count() <= 0);
    return requests;
  }

  /** Whether both containers may run at the same time, and therefore need different devices. */
  boolean overlaps(Request other) {
    return position < other.position ? stays : other.stays;
  }
}
