package dev.keelson.agent.pod;

import java.time.Instant;
import java.util.Optional;

/** The states of a container, in the order in which it passes through them. */
public sealed interface RunState {
  /** The container is waiting for its turn to start. */
  record Idle() implements RunState {}

  record PullingImage() implements RunState {}

  /** The pull failed; the status shows the failure until {@code until}. */
  record ImagePullFailed(String image, String reason, String message, Instant until) implements RunState {}

  /** The pull is retried at {@code until}. */
  record ImagePullBackOff(String image, String message, Instant until) implements RunState {}

  /**
   * The runtime is creating and starting the container.
   *
   * @param startedAt present while its process runs and its postStart hook has not ended
   */
  record Creating(Optional<Instant> startedAt) implements RunState {}

  /** The start failed; the status shows the failure until {@code until}. */
  record CreateFailed(String reason, String message, Instant until) implements RunState {}

  /**
   * The container runs.
   *
   * @param started whether its startup probe has passed
   * @param ready the result of its readiness probe, which counts only once it has started
   */
  record Running(Instant startedAt, boolean started, boolean ready) implements RunState {
    boolean isReady() {
      return started && ready;
    }
  }

  /** The container is being stopped, and will be killed at {@code killAt}. */
  record Terminating(Running was, Instant killAt, AfterExit afterExit) implements RunState {}

  /** The container has exited, and restarts at {@code until}. */
  record RestartBackOff(Instant until) implements RunState {}

  /** The container has exited, and will not restart. */
  record Terminated() implements RunState {}

  /** What happens to a container after it was stopped. */
  enum AfterExit {
    STAY_TERMINATED,
    /** It restarts at once, with its current spec. */
    REPLACEMENT,
    /** It has failed: its rules and its restart policy decide. */
    RETRY
  }
}
