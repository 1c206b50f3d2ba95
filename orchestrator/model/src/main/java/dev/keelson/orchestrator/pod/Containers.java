package dev.keelson.orchestrator.pod;

import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.ContainerStatus;
import dev.keelson.orchestrator.types.core.v1.PodSpec;
import dev.keelson.orchestrator.types.core.v1.PodStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Iterates over the containers of a pod and their statuses, for reading and changing. */
public final class Containers {
  private Containers() {}

  /** Init and app containers. Ephemeral containers cannot have requests or limits. */
  public static List<Container> withResources(PodSpec spec) {
    var containers = new ArrayList<>(spec.initContainers());
    containers.addAll(spec.containers());
    return containers;
  }

  /** Returns all containers in Kubernetes' order: init, app, ephemeral. */
  public static List<Container> all(PodSpec spec) {
    var containers = withResources(spec);
    spec.ephemeralContainers().forEach(each -> containers.add(Container.of(each.json())));
    containers.removeIf(each -> !each.isPresent());
    return containers;
  }

  /** Returns the containers that run for the pod's whole life: app containers, then sidecars. */
  public static List<Container> appsAndSidecars(PodSpec spec) {
    return Stream.concat(spec.containers().stream(), spec.initContainers().stream().filter(Containers::isSidecar))
        .toList();
  }

  /** The init, app or ephemeral container with this name. */
  public static Optional<Container> find(PodSpec spec, String name) {
    return all(spec).stream().filter(each -> each.name().equals(name)).findFirst();
  }

  /** The statuses of init, app and ephemeral containers, in this order. */
  public static List<ContainerStatus> statuses(PodStatus status) {
    var statuses = new ArrayList<>(status.initContainerStatuses());
    statuses.addAll(status.containerStatuses());
    statuses.addAll(status.ephemeralContainerStatuses());
    return statuses;
  }

  public static Optional<ContainerStatus> findStatus(PodStatus status, String name) {
    return statuses(status).stream().filter(each -> each.name().equals(name)).findFirst();
  }

  /** Whether an init container keeps running beside the app containers. */
  public static boolean isSidecar(Container container) {
    return container.restartPolicy().orElse("").equals("Always");
  }
}
