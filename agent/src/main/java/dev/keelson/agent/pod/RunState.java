package dev.keelson.agent.pod;

import java.time.Instant;
import java.util.Optional;

/** The states of a container, which follow one another unless something fails. */
public sealed interface RunState {
  /** Its turn has not come. */
  record Idle() implements RunState {}

  /** The runtime was asked for the image. */
  record PullingImage() implements RunState {}

  /** The image could not be had; this is shown until {@code until}. */
  record ImagePullFailed(String image, String reason, String message, Instant until) implements RunState {}

  /** The image is asked for again at {@code until}. */
  record ImagePullBackOff(String image, String message, Instant until) implements RunState {}

  /**
   * The runtime was asked to start it.
   *
   * @param startedAt present while its process runs and its postStart hook has not ended
   */
  record Creating(Optional<Instant> startedAt) implements RunState {}

  /** It could not be started; this is shown until {@code until}. */
  record CreateFailed(String reason, String message, Instant until) implements RunState {}

  /**
   * It runs.
   *
   * @param started whether its startup probe has passed
   * @param ready what its readiness probe says, from when it has started
   */
  record Running(Instant startedAt, boolean started, boolean ready) implements RunState {
    boolean isReady() {
      return started && ready;
    }
  }

  /** It runs and has been asked to stop; it will be killed at {@code killAt}. */
  record Terminating(Running was, Instant killAt, AfterExit afterExit) implements RunState {}

  /** It ended, and is started again at {@code until}. */
  record RestartBackOff(Instant until) implements RunState {}

  /** It ended, and is not started again. */
  record Terminated() implements RunState {}

  /** What happens to a container after it was stopped. */
  enum AfterExit {
    /** It stays ended. */
    STAY_TERMINATED,
    /** It is started at once, as what it is asked to be now. */
    REPLACEMENT,
    /** It has failed: its rules and its restart policy decide. */
    RETRY
  }
}
