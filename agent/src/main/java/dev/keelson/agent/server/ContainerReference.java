package dev.keelson.agent.server;

import dev.keelson.agent.server.NodePods.NodePod;
import dev.keelson.agent.server.NodePods.PodContainer;
import dev.keelson.orchestrator.pod.Containers;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.core.v1.ContainerStatus;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.Optional;

/** A container that a request names. */
record ContainerReference(NodePod nodePod, String container) {
  /** Finds {@code NAMESPACE/POD/CONTAINER}, or with the pod's uid before the container. */
  static ContainerReference of(NodePods nodePods, Route route) {
    var parts = route.rest();
    if (parts.size() < 3 || parts.size() > 4) {
      throw Refusals.badRequest("the path must be /%s/NAMESPACE/POD/CONTAINER".formatted(route.page()));
    }
    var pod = pod(nodePods, parts.getFirst(), parts.get(1), parts.size() == 4 ? parts.get(2) : "");
    var container = parts.getLast();
    if (Containers.find(pod.pod().spec(), container).isEmpty()) {
      throw missing("container \"%s\" not found in pod \"%s\"".formatted(container, parts.get(1)));
    }
    return new ContainerReference(pod, container);
  }

  /** @param uid empty to accept any pod of that name */
  static NodePod pod(NodePods nodePods, String namespace, String name, String uid) {
    return nodePods.pod(namespace, name)
        .filter(pod -> uid.isEmpty() || uid.equals(pod.pod().uid()))
        .orElseThrow(() -> missing("pod \"" + name + "\" does not exist"));
  }

  private static Refusal missing(String text) {
    return new Refusal(Reason.NOT_FOUND, text);
  }

  /** Returns the newest container of that name; empty if none ever ran. */
  Optional<PodContainer> newest() {
    return Optional.ofNullable(nodePod.containers().get(container));
  }

  ContainerStatus status() {
    return Containers.findStatus(pod().status(), container).orElse(ContainerStatus.ABSENT);
  }

  Pod pod() {
    return nodePod.pod();
  }
}
