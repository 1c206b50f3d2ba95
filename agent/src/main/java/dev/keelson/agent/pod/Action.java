package dev.keelson.agent.pod;

import dev.keelson.agent.pod.spec.ContainerSpec;
import java.time.Duration;

/** A command from {@link PodStateMachine} to the runtime, which reports the result as a {@link Signal}. */
public sealed interface Action {
  /** Creates the sandbox: namespaces, network, volumes. */
  record CreateSandbox() implements Action {}

  record PullImage(ContainerSpec container) implements Action {}

  /** Starts the container; {@code attempt} counts from 0. */
  record StartContainer(ContainerSpec container, int attempt) implements Action {}

  /** Stops the container, and kills it after the grace period. May be repeated with a shorter period. */
  record StopContainer(ContainerSpec container, Duration grace) implements Action {}

  /** Kills the container at once, without its preStop hook. It may be in its postStart hook, or stopping already. */
  record KillContainer(ContainerSpec container) implements Action {}

  /**
   * Removes the sandbox, even one that is still being created, and everything else that the node keeps for the pod.
   * Issued once, after all containers have terminated.
   */
  record RemoveSandbox() implements Action {}

  /** Records an event; {@code fieldPath} is empty when it is about the pod. */
  record RecordEvent(boolean warning, String reason, String message, String fieldPath) implements Action {}
}
