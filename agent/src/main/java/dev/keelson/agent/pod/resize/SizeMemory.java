package dev.keelson.agent.pod.resize;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.pod.QosClass;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;

/**
 * Restores the sizes of a pod from its status, after a restart of the agent. What the status does not have, because the
 * pod is new or because an older agent or server left it out, is taken from the spec.
 */
public final class SizeMemory {
  private SizeMemory() {}

  /** The pod with the size that an earlier agent allocated; the same object if that is the desired one. */
  public static ObjectNode allocated(ObjectNode pod) {
    if (!pod.path("status").hasNonNull("startTime") || isAllocated(pod)) {
      return pod;
    }
    // The status has no allocated limits, so a resize that was in progress gives way to the one that is pending.
    var earlier = actuated(pod).applyTo(pod);
    // Containers in different steps of a resize can add up to another QoS class, and so to another cgroup.
    return QosClass.of(earlier.path("spec")) == QosClass.of(pod.path("spec")) ? earlier : pod;
  }

  /** Whether the resize in progress is to the size in the spec. */
  private static boolean isAllocated(ObjectNode pod) {
    return condition(pod, PodResize.IN_PROGRESS).isPresent() && condition(pod, PodResize.PENDING).isEmpty()
        && pod.at("/status/observedGeneration").asLong() == pod.at("/metadata/generation").asLong();
  }

  static Optional<JsonNode> condition(JsonNode pod, String type) {
    return pod.path("status").path("conditions").valueStream()
        .filter(each -> each.path("type").asText().equals(type)).findFirst();
  }

  static PodSize actuated(ObjectNode pod) {
    var desired = PodSize.of(pod);
    var status = pod.path("status");
    var containers = new HashMap<>(desired.containers());
    for (var list : List.of("initContainerStatuses", "containerStatuses")) {
      status.path(list).forEach(each -> containers.computeIfPresent(each.path("name").asText(),
          (_, resources) -> reported(resources, each.path("resources"))));
    }
    return new PodSize(reported(desired.pod(), status.path("resources")), containers);
  }

  /** A resize cannot remove a value, so only those of the spec are looked up. The pod's status also has sums. */
  private static JsonNode reported(JsonNode desired, JsonNode status) {
    if (!status.isObject()) {
      return desired;
    }
    ObjectNode resources = desired.deepCopy();
    for (var bound : List.of("requests", "limits")) {
      if (resources.path(bound) instanceof ObjectNode amounts && !amounts.isEmpty()) {
        for (var resource : PodSize.RESIZABLE) {
          if (amounts.has(resource) && status.path(bound).has(resource)) {
            amounts.set(resource, status.path(bound).path(resource));
          } else {
            amounts.remove(resource);
          }
        }
        if (amounts.isEmpty()) {
          resources.remove(bound);
        }
      }
    }
    return resources;
  }
}
