package dev.keelson.orchestrator.endpoint.proxy;

import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.List;
import java.util.stream.Stream;

/** Chooses the container of a pod for logs, exec and attach (registry/core/pod's LogLocation and streamLocation). */
final class ContainerChoice {
  private ContainerChoice() {}

  /** @param asked the requested container; may be empty if the pod has only one */
  static String of(Pod pod, String asked) {
    var spec = pod.spec();
    if (!asked.isEmpty()) {
      if (Stream.of(spec.containers(), spec.initContainers(), spec.ephemeralContainers())
          .allMatch(containers -> containers.find(asked).isEmpty())) {
        throw Refusals.badRequest("container " + asked + " is not valid for pod " + pod.name());
      }
      return asked;
    }
    var usual = names(spec.containers());
    if (usual.size() == 1) {
      return usual.getFirst();
    }
    var text = new StringBuilder("a container name must be specified for pod ").append(pod.name());
    text.append(", choose one of: ").append(list(usual));
    var first = names(spec.initContainers());
    if (!first.isEmpty()) {
      text.append(" or one of the init containers: ").append(list(first));
    }
    throw Refusals.badRequest(text.toString());
  }

  private static List<String> names(List<Container> containers) {
    return containers.stream().map(Container::name).toList();
  }

  private static String list(List<String> names) {
    return "[" + String.join(" ", names) + "]";
  }
}
