package dev.keelson.agent.server;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.server.NodePods.NodePod;
import dev.keelson.agent.server.NodePods.PodContainer;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import java.util.List;
import java.util.Optional;

/** A container that a request names. */
record ContainerReference(NodePod nodePod, String container) {
  private static final List<String> CONTAINERS = List.of("containers", "initContainers", "ephemeralContainers");
  private static final List<String> STATUSES =
      List.of("containerStatuses", "initContainerStatuses", "ephemeralContainerStatuses");

  /** Finds {@code NAMESPACE/POD/CONTAINER}, or with the pod's uid before the container. */
  static ContainerReference of(NodePods nodePods, Route route) {
    var parts = route.rest();
    if (parts.size() < 3 || parts.size() > 4) {
      throw Refusals.badRequest("the path must be /%s/NAMESPACE/POD/CONTAINER".formatted(route.page()));
    }
    var pod = pod(nodePods, parts.getFirst(), parts.get(1), parts.size() == 4 ? parts.get(2) : "");
    var container = parts.getLast();
    if (CONTAINERS.stream().allMatch(kind -> named(pod.pod().path("spec").path(kind), container).isEmpty())) {
      throw missing("container \"%s\" not found in pod \"%s\"".formatted(container, parts.get(1)));
    }
    return new ContainerReference(pod, container);
  }

  /** @param uid empty for whichever has that name */
  static NodePod pod(NodePods nodePods, String namespace, String name, String uid) {
    return nodePods.pod(namespace, name)
        .filter(pod -> uid.isEmpty() || uid.equals(Metadata.uid(pod.pod())))
        .orElseThrow(() -> missing("pod \"" + name + "\" does not exist"));
  }

  private static Refusal missing(String text) {
    return new Refusal(Reason.NOT_FOUND, text);
  }

  private static Optional<JsonNode> named(JsonNode list, String name) {
    for (var one : list) {
      if (one.path("name").asText().equals(name)) {
        return Optional.of(one);
      }
    }
    return Optional.empty();
  }

  /** The newest container of that name; empty when none ever ran. */
  Optional<PodContainer> newest() {
    return Optional.ofNullable(nodePod.containers().get(container));
  }

  /** What the pod's status says of it. */
  JsonNode status() {
    return STATUSES.stream().flatMap(kind -> named(pod().path("status").path(kind), container).stream())
        .findFirst().orElseGet(() -> pod().path("status").path("none"));
  }

  ObjectNode pod() {
    return nodePod.pod();
  }

  String podName() {
    return Metadata.name(pod());
  }
}
