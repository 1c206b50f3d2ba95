package dev.keelson.agent.pod;

import dev.keelson.agent.pod.RunState.CreateFailed;
import dev.keelson.agent.pod.RunState.Creating;
import dev.keelson.agent.pod.RunState.Idle;
import dev.keelson.agent.pod.RunState.ImagePullBackOff;
import dev.keelson.agent.pod.RunState.ImagePullFailed;
import dev.keelson.agent.pod.RunState.PullingImage;
import dev.keelson.agent.pod.RunState.RestartBackOff;
import dev.keelson.agent.pod.RunState.Running;
import dev.keelson.agent.pod.RunState.Terminated;
import dev.keelson.agent.pod.RunState.Terminating;
import dev.keelson.agent.pod.spec.ContainerRole;
import dev.keelson.agent.pod.spec.ContainerSpec;
import java.time.Instant;
import java.util.Optional;

/**
 * The state of one container.
 *
 * @param restarts the restart count
 * @param instance the container that the runtime created most recently
 * @param last the latest termination
 * @param beforeLast the termination before {@code last}
 * @param crashes the backoff of restarts
 * @param failures the backoff of failed image pulls and starts
 */
public record ContainerRun(
    ContainerSpec spec, RunState state, int restarts, Optional<Instance> instance, Optional<Termination> last,
    Optional<Termination> beforeLast, RetryDelay crashes, RetryDelay failures) {
  public static ContainerRun of(ContainerSpec spec) {
    return new ContainerRun(
        spec, new Idle(), 0, Optional.empty(), Optional.empty(), Optional.empty(), RetryDelay.NONE, RetryDelay.NONE);
  }

  ContainerRun withState(RunState next) {
    return new ContainerRun(spec, next, restarts, instance, last, beforeLast, crashes, failures);
  }

  ContainerRun withSpec(ContainerSpec now) {
    return new ContainerRun(now, state, restarts, instance, last, beforeLast, crashes, failures);
  }

  /** Records a start, which counts as a restart if the container has terminated before. */
  ContainerRun afterStart(Running live, Instance created) {
    int count = last.isPresent() ? restarts + 1 : restarts;
    return new ContainerRun(spec, live, count, Optional.of(created), last, beforeLast, crashes, RetryDelay.NONE);
  }

  ContainerRun afterExit(Termination termination) {
    return new ContainerRun(spec, state, restarts, instance, Optional.of(termination), last, crashes, failures);
  }

  /** Records that the container was created but did not run, which counts as a start and a termination. */
  ContainerRun failedToStart(Termination termination, Optional<Instance> created) {
    int count = last.isPresent() ? restarts + 1 : restarts;
    return new ContainerRun(spec, state, count, created.or(() -> instance), Optional.of(termination), last, crashes,
        failures);
  }

  ContainerRun withBackoffs(RetryDelay crashes, RetryDelay failures) {
    return new ContainerRun(spec, state, restarts, instance, last, beforeLast, crashes, failures);
  }

  public String name() {
    return spec.name();
  }

  public boolean hasRole(ContainerRole role) {
    return spec.role() == role;
  }

  /** Whether its process was ever started. */
  public boolean hasRun() {
    return instance.isPresent() || last.isPresent();
  }

  /** Whether its process is running, even if it is being stopped. */
  public boolean isAlive() {
    return state instanceof Running || state instanceof Terminating;
  }

  /** Whether it runs, and its startup probe has passed. */
  public boolean isStarted() {
    return switch (state) {
      case Running live -> live.started();
      case Terminating terminating -> terminating.was().started();
      case Idle _, PullingImage _, ImagePullFailed _, ImagePullBackOff _, Creating _, CreateFailed _,
          RestartBackOff _, Terminated _ -> false;
    };
  }

  public boolean isReady() {
    return switch (state) {
      case Running live -> live.isReady();
      case Terminating terminating -> terminating.was().isReady();
      case Idle _, PullingImage _, ImagePullFailed _, ImagePullBackOff _, Creating _, CreateFailed _,
          RestartBackOff _, Terminated _ -> false;
    };
  }

  boolean isDone() {
    return state instanceof Terminated;
  }

  public boolean hasSucceeded() {
    return isDone() && last.map(Termination::succeeded).orElse(false);
  }

  /** Returns when the current backoff expires. */
  Optional<Instant> wakeAt() {
    return switch (state) {
      case ImagePullFailed failed -> Optional.of(failed.until());
      case ImagePullBackOff withBackoffs -> Optional.of(withBackoffs.until());
      case CreateFailed failed -> Optional.of(failed.until());
      case RestartBackOff backOff -> Optional.of(backOff.until());
      case Idle _, PullingImage _, Creating _, Running _, Terminating _, Terminated _ -> Optional.empty();
    };
  }
}
