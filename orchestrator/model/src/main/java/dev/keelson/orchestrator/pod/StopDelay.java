package dev.keelson.orchestrator.pod;

import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.Pod;

/**
 * Keeps a deleted pod serving for a few seconds. A deletion removes the pod's endpoint and stops the pod at the same
 * time, so requests may arrive after the stop. Controllers request the delay before a voluntary deletion.
 */
public final class StopDelay {
  /** A pod requests the delay with the value {@code "true"}. */
  public static final String ANNOTATION = "keelson.dev/delay-stop";

  /** Long enough for the endpoint controllers and the nodes' service proxies to react. */
  private static final long SECONDS = 3;

  private StopDelay() {}

  public static boolean isRequested(Pod pod) {
    return pod.annotation(ANNOTATION).equals("true");
  }

  /** Adds a sleep as the preStop hook, unless the container has a hook or is a sidecar, which stops later anyway. */
  public static Container applyTo(Container container, Pod pod) {
    if (!isRequested(pod) || !pod.isDeleting() || PodPhases.isForceDeleted(pod) || container.lifecycle().hasPreStop()
        || pod.spec().containers().stream().noneMatch(main -> main.name().equals(container.name()))) {
      return container;
    }
    var delayed = container.copy();
    delayed.editLifecycle().editPreStop().editSleep().setSeconds(SECONDS);
    return delayed;
  }
}
