package dev.keelson.agent.pod.lifecycle;

import dev.keelson.agent.pod.Action;
import dev.keelson.agent.pod.PodRun;
import dev.keelson.agent.pod.resize.PendingResize;
import dev.keelson.agent.pod.resize.ResizePlan;
import dev.keelson.agent.pod.resize.ResizeResult;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodStatus;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Executes the actions for pods, and answers with signals. Called by the loop; must not block.
 *
 * @param <S> what it remembers of a pod
 */
public interface PodRuntime<S extends TrackedPod> {
  /** Its own record of a pod; empty when the pod is not on a node of this runtime. */
  Optional<S> track(Pod pod, PodRun run);

  /** Something of the pod may run since before this process did. Comes before the pod's first action. */
  void adopt(S tracked);

  void act(S tracked, Action action);

  /** The API has another version of the pod now. */
  void changed(S tracked);

  /**
   * Admits a new size, or says why not.
   *
   * @param resized the pod with its desired size
   */
  Optional<PendingResize> admitResize(S tracked, Pod resized);

  /** Actuates a size, and passes the result to {@code done} later, on the loop. */
  void resize(S tracked, ResizePlan plan, Consumer<ResizeResult> done);

  /** The API has the pod no more. */
  void gone(S tracked);

  /** Work for this pod has failed unexpectedly. That has been logged, and all other pods go on. */
  default void failed(Pod pod, RuntimeException cause) {}

  /** Of the node that the pod is on. */
  List<String> hostAddresses(S tracked);

  /** Adds the health of the containers' devices to a new status. */
  default void addDeviceHealth(S tracked, PodStatus status, PodStatus reported) {}

  /** Adds to a new status why the pod gets no sandbox. */
  default void addWaitingReason(S tracked, PodStatus status) {}

  /** The pod has left the phase Pending, and has not failed. */
  default void started(S pod) {}
}
