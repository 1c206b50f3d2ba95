package dev.keelson.agent.server;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.object.Metadata;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** Writes pods as a PodList. */
final class PodLists {
  private static final List<String> STATUSES =
      List.of("containerStatuses", "initContainerStatuses", "ephemeralContainerStatuses");

  private static final List<String> CONTAINERS = List.of("containers", "initContainers", "ephemeralContainers");

  private PodLists() {}

  static ObjectNode all(List<ObjectNode> pods) {
    var list = JsonNodeFactory.instance.objectNode().put("kind", "PodList").put("apiVersion", "v1");
    list.putObject("metadata");
    list.putArray("items").addAll(pods);
    return list;
  }

  /** Those in which something runs, and of them only what a runtime knows. */
  static ObjectNode running(List<ObjectNode> pods) {
    return all(pods.stream().map(PodLists::running).filter(pod -> !pod.path("spec").path("containers").isEmpty())
        .toList());
  }

  private static ObjectNode running(ObjectNode pod) {
    var names = runningContainers(pod);
    var brief = JsonNodeFactory.instance.objectNode();
    var metadata = brief.putObject("metadata");
    List.of("name", "namespace", "uid").forEach(field -> metadata.put(field, Metadata.text(pod, field)));
    var containers = brief.putObject("spec").putArray("containers");
    for (var kind : CONTAINERS) {
      for (var container : pod.path("spec").path(kind)) {
        if (names.contains(container.path("name").asText())) {
          containers.addObject().put("name", container.path("name").asText())
              .put("image", container.path("image").asText()).putObject("resources");
        }
      }
    }
    brief.putObject("status");
    return brief;
  }

  private static Set<String> runningContainers(JsonNode pod) {
    var names = new HashSet<String>();
    for (var kind : STATUSES) {
      for (var status : pod.path("status").path(kind)) {
        if (status.path("state").has("running")) {
          names.add(status.path("name").asText());
        }
      }
    }
    return names;
  }
}
