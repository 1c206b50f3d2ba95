package dev.keelson.orchestrator.pod;

import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.PodSpec;
import java.util.ArrayList;
import java.util.List;

/** Iterates over the containers of a pod's spec, for reading and changing. */
public final class Containers {
  private Containers() {}

  /** Init and app containers. Ephemeral containers cannot have requests or limits. */
  public static List<Container> withResources(PodSpec spec) {
    var containers = new ArrayList<>(spec.initContainers());
    containers.addAll(spec.containers());
    return containers;
  }

  /** All, in the order in which Kubernetes visits them: initial, regular, ephemeral. */
  public static List<Container> all(PodSpec spec) {
    var containers = withResources(spec);
    spec.ephemeralContainers().forEach(each -> containers.add(Container.of(each.json())));
    containers.removeIf(each -> !each.isPresent());
    return containers;
  }

  /** Whether an init container keeps running beside the app containers. */
  public static boolean isSidecar(Container container) {
    return container.restartPolicy().orElse("").equals("Always");
  }
}
