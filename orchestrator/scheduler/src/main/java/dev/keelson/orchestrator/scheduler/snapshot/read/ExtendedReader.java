package dev.keelson.orchestrator.scheduler.snapshot.read;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.pod.Amounts;
import dev.keelson.orchestrator.pod.Containers;
import dev.keelson.orchestrator.scheduler.snapshot.ExtendedRequests;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Reads the requests of containers for extended resources. */
final class ExtendedReader {
  private ExtendedReader() {}

  static ExtendedRequests read(JsonNode pod) {
    var initial = Containers.initial(pod.path("spec"));
    var containers = Stream.concat(initial.stream(), Containers.regular(pod.path("spec")).stream()).toList();
    var items = new ArrayList<ExtendedRequests.Item>();
    for (int position = 0; position < containers.size(); position++) {
      var container = containers.get(position);
      boolean stays = position >= initial.size() || container.path("restartPolicy").asText("").equals("Always");
      var requests = new TreeMap<>(Amounts.of(container.path("resources").path("requests")).positive().byName());
      for (var request : requests.entrySet()) {
        if (request.getKey().contains("/")) {
          items.add(new ExtendedRequests.Item(
              Containers.name(container), position, stays, request.getKey(), request.getValue().value()));
        }
      }
    }
    return new ExtendedRequests(List.copyOf(items),
        pod.path("status").path("extendedResourceClaimStatus").path("resourceClaimName").asText(""));
  }
}
