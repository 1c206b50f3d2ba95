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
import dev.keelson.agent.pod.Stage.Cause.Finished;
import dev.keelson.agent.pod.Stage.Initialized;
import dev.keelson.agent.pod.Stage.Initializing;
import dev.keelson.agent.pod.Stage.Stopping;
import dev.keelson.agent.pod.spec.ContainerRole;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/** Starts the containers of a pod: init containers one after another, then the main ones. Also retries failures. */
final class StartupSequence {
  private StartupSequence() {}

  static void initialize(MutableRun mutableRun) {
    retry(mutableRun);
    idle(mutableRun, ContainerRole.EPHEMERAL).forEach(run -> ContainerStart.pullImage(mutableRun, run));
    for (var run : List.copyOf(mutableRun.containers)) {
      if (run.hasRole(ContainerRole.MAIN) || run.hasRole(ContainerRole.EPHEMERAL) || hasCompletedInit(run)) {
        continue;
      }
      if (run.isDone()) {
        finish(mutableRun);
      } else if (run.state() instanceof Idle) {
        ContainerStart.pullImage(mutableRun, run);
      }
      return;
    }
    mutableRun.stage = new Initialized();
  }

  private static boolean hasCompletedInit(ContainerRun run) {
    return run.hasRole(ContainerRole.SIDECAR) ? run.isStarted() : run.hasSucceeded();
  }

  static void containersFound(MutableRun mutableRun, Set<String> names) {
    if (mutableRun.stage instanceof Initializing) {
      mutableRun.stage = new Initializing(names);
    }
  }

  /** Whether a main container is already running, so that this init container has completed and must not run again. */
  static boolean hasCompletedEarlier(MutableRun mutableRun, ContainerRun run) {
    return run.hasRole(ContainerRole.INIT) && mutableRun.stage instanceof Initializing(var found)
        && !found.contains(run.name())
        && mutableRun.containers.stream().anyMatch(each -> each.hasRole(ContainerRole.MAIN)
            && found.contains(each.name()));
  }

  static void startContainers(MutableRun mutableRun) {
    retry(mutableRun);
    idle(mutableRun, ContainerRole.EPHEMERAL).forEach(run -> ContainerStart.pullImage(mutableRun, run));
    idle(mutableRun, ContainerRole.SIDECAR).forEach(run -> ContainerStart.pullImage(mutableRun, run));
    for (var run : idle(mutableRun, ContainerRole.MAIN)) {
      if (awaitsEarlierHook(mutableRun, run)) {
        break;
      }
      ContainerStart.pullImage(mutableRun, run);
    }
    if (mutableRun.containers.stream().filter(run -> run.hasRole(ContainerRole.MAIN)).allMatch(ContainerRun::isDone)) {
      finish(mutableRun);
    }
  }

  private static List<ContainerRun> idle(MutableRun mutableRun, ContainerRole role) {
    return mutableRun.containers.stream().filter(run -> run.hasRole(role) && run.state() instanceof Idle).toList();
  }

  /** Main containers start together, but each waits for the postStart hooks of those listed before it. */
  private static boolean awaitsEarlierHook(MutableRun mutableRun, ContainerRun run) {
    return mutableRun.containers.stream().takeWhile(each -> !each.name().equals(run.name()))
        .anyMatch(each -> each.hasRole(ContainerRole.MAIN) && each.spec().definition().lifecycle().hasPostStart()
            && (each.state() instanceof PullingImage || each.state() instanceof Creating));
  }

  private static void finish(MutableRun mutableRun) {
    mutableRun.stage = new Stopping(new Finished(), mutableRun.now.plus(mutableRun.spec.grace()));
  }

  private static void retry(MutableRun mutableRun) {
    for (var run : List.copyOf(mutableRun.containers)) {
      if (run.wakeAt().map(due -> isDue(due, mutableRun.now)).orElse(false)) {
        retry(mutableRun, run);
      }
    }
  }

  /** A deadline beyond the longest backoff also counts as due, because the clock must have been set back. */
  static boolean isDue(Instant due, Instant now) {
    return !now.isBefore(due) || due.isAfter(now.plus(RetryDelay.LONGEST));
  }

  private static void retry(MutableRun mutableRun, ContainerRun run) {
    switch (run.state()) {
      case ImagePullFailed failed when failed.reason().equals(ContainerStart.PULL_FAILED) -> {
        mutableRun.event(run, "BackOff", "Back-off pulling image \"" + failed.image() + "\"");
        mutableRun.warn(run, "Failed", "Error: ImagePullBackOff");
        mutableRun.put(run.withState(
            new ImagePullBackOff(failed.image(), failed.message(), mutableRun.now.plus(run.failures().delay()))));
      }
      case CreateFailed failed when ContainerStart.wasCreated(failed.reason()) ->
          PodTermination.backOff(mutableRun, run, mutableRun.now);
      case ImagePullFailed _, ImagePullBackOff _, CreateFailed _ -> ContainerStart.pullImage(mutableRun, run);
      case RestartBackOff _ ->
          ContainerStart.pullImage(mutableRun, run.withBackoffs(run.crashes().next(mutableRun.now), run.failures()));
      case Idle _, PullingImage _, Creating _, Running _, Terminating _, Terminated _ -> { }
    }
  }
}
