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
 * Executes the actions for pods, and reports the results as signals. The worker of {@link Loop} calls it, so it must
 * not block.
 *
 * @param <S> the runtime's state of a pod
 */
public interface PodRuntime<S extends TrackedPod> {
  /** Creates the runtime's state for a pod; empty if the pod is not on a node of this runtime. */
  Optional<S> track(Pod pod, PodRun run);

  /** Takes over the containers that an earlier agent may have started. Called before the pod's first action. */
  void adopt(S tracked);

  void act(S tracked, Action action);

  void podUpdated(S tracked);

  /** Admits the size that {@code resized} has, or returns why not. */
  Optional<PendingResize> admitResize(S tracked, Pod resized);

  /** Actuates a size, and passes the result to {@code done} later, on the loop. */
  void resize(S tracked, ResizePlan plan, Consumer<ResizeResult> done);

  /** Called when the pod is gone from the API. */
  void podDeleted(S tracked);

  /** Called after an unexpected exception for this pod, which has been logged. Other pods are not affected. */
  default void syncFailed(Pod pod, RuntimeException cause) {}

  List<String> hostAddresses(S tracked);

  default void addDeviceHealth(S tracked, PodStatus status, PodStatus reported) {}

  default void addWaitingReason(S tracked, PodStatus status) {}

  /** Called when the pod leaves the phase Pending without having failed. */
  default void podStarted(S pod) {}
}
