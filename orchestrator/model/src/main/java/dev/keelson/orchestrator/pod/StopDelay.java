package dev.keelson.orchestrator.pod;

import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.Pod;

/**
 * A deletion withdraws a pod's endpoint and stops the pod at the same time, so a request may still arrive after the
 * stop. A controller that deletes a pod without need first requests a delay, during which the pod keeps serving.
 */
public final class StopDelay {
  /** A pod requests the delay with the value {@code "true"}. */
  public static final String ANNOTATION = "keelson.dev/delay-stop";

  /** Enough for the endpoint controllers, and for the nodes to write their rules. */
  private static final long SECONDS = 3;

  private StopDelay() {}

  public static boolean isRequested(Pod pod) {
    return pod.annotation(ANNOTATION).equals("true");
  }

  /** The container as it is to be stopped. A hook of its own takes precedence, and sidecars stop later anyway. */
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
