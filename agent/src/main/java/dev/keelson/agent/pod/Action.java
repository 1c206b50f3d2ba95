package dev.keelson.agent.pod;

import dev.keelson.agent.pod.spec.ContainerSpec;
import java.time.Duration;

/** What {@link PodMachine} wants the runtime to do. The runtime answers with signals. */
public sealed interface Action {
  /** Make the sandbox: namespaces, network, volumes. */
  record CreateSandbox() implements Action {}

  record PullImage(ContainerSpec container) implements Action {}

  /** Start it for the {@code attempt}th time, from 0. */
  record StartContainer(ContainerSpec container, int attempt) implements Action {}

  /** Stop it, and kill it after the grace period. May be repeated with a shorter one. */
  record StopContainer(ContainerSpec container, Duration grace) implements Action {}

  /** Kill it at once, without its preStop hook. It may be in its postStart hook, or stopping already. */
  record KillContainer(ContainerSpec container) implements Action {}

  /**
   * Remove the sandbox, also one that is being made, and all else that the node keeps for the pod. Nothing runs in it.
   * Comes once, when the pod has ended.
   */
  record RemoveSandbox() implements Action {}

  /** Record an event; {@code fieldPath} is empty when it is about the pod. */
  record RecordEvent(boolean warning, String reason, String message, String fieldPath) implements Action {}
}
