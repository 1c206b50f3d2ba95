package dev.keelson.orchestrator.endpoint.proxy;

import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.List;
import java.util.stream.Stream;

/** Chooses the container of a pod for logs, exec and attach (registry/core/pod's LogLocation and streamLocation). */
final class ContainerChoice {
  private ContainerChoice() {}

  /** @param requested the requested container; may be empty if the pod has only one */
  static String of(Pod pod, String requested) {
    var spec = pod.spec();
    if (!requested.isEmpty()) {
      if (Stream.of(spec.containers(), spec.initContainers(), spec.ephemeralContainers())
          .allMatch(containers -> containers.find(requested).isEmpty())) {
        throw Refusals.badRequest("container " + requested + " is not valid for pod " + pod.name());
      }
      return requested;
    }
    var regular = names(spec.containers());
    if (regular.size() == 1) {
      return regular.getFirst();
    }
    var text = new StringBuilder("a container name must be specified for pod ").append(pod.name());
    text.append(", choose one of: ").append(list(regular));
    var initNames = names(spec.initContainers());
    if (!initNames.isEmpty()) {
      text.append(" or one of the init containers: ").append(list(initNames));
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
