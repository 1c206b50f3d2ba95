package dev.keelson.agent.pod;

import dev.keelson.agent.pod.RunState.Crashed;
import dev.keelson.agent.pod.RunState.CreateFailed;
import dev.keelson.agent.pod.RunState.Creating;
import dev.keelson.agent.pod.RunState.Done;
import dev.keelson.agent.pod.RunState.FetchDelayed;
import dev.keelson.agent.pod.RunState.FetchFailed;
import dev.keelson.agent.pod.RunState.Fetching;
import dev.keelson.agent.pod.RunState.Halting;
import dev.keelson.agent.pod.RunState.Idle;
import dev.keelson.agent.pod.RunState.Live;
import dev.keelson.agent.pod.Stage.Cause.Through;
import dev.keelson.agent.pod.Stage.Initialising;
import dev.keelson.agent.pod.Stage.Stopping;
import dev.keelson.agent.pod.Stage.Working;
import dev.keelson.agent.pod.spec.ContainerRole;
import java.time.Instant;
import java.util.List;
import java.util.Set;

/** Starts the containers of a pod: init containers one after another, then the main ones; and restarts failed ones. */
final class Progress {
  private Progress() {}

  static void initialise(MutableRun mutableRun) {
    retry(mutableRun);
    idle(mutableRun, ContainerRole.EPHEMERAL).forEach(run -> Starting.fetch(mutableRun, run));
    for (var run : List.copyOf(mutableRun.containers)) {
      if (run.is(ContainerRole.MAIN) || run.is(ContainerRole.EPHEMERAL) || isOutOfTheWay(run)) {
        continue;
      }
      if (run.isDone()) {
        through(mutableRun);
      } else if (run.state() instanceof Idle) {
        Starting.fetch(mutableRun, run);
      }
      return;
    }
    mutableRun.stage = new Working();
  }

  private static boolean isOutOfTheWay(ContainerRun run) {
    return run.is(ContainerRole.SIDECAR) ? run.isStarted() : run.hasSucceeded();
  }

  static void containersFound(MutableRun mutableRun, Set<String> names) {
    if (mutableRun.stage instanceof Initialising) {
      mutableRun.stage = new Initialising(names);
    }
  }

  /** A running main container proves that the init containers have completed. They must not run again beside it. */
  static boolean hasCompletedEarlier(MutableRun mutableRun, ContainerRun run) {
    return run.is(ContainerRole.INIT) && mutableRun.stage instanceof Initialising(var found)
        && !found.contains(run.name())
        && mutableRun.containers.stream().anyMatch(each -> each.is(ContainerRole.MAIN) && found.contains(each.name()));
  }

  static void work(MutableRun mutableRun) {
    retry(mutableRun);
    idle(mutableRun, ContainerRole.EPHEMERAL).forEach(run -> Starting.fetch(mutableRun, run));
    idle(mutableRun, ContainerRole.SIDECAR).forEach(run -> Starting.fetch(mutableRun, run));
    for (var run : idle(mutableRun, ContainerRole.MAIN)) {
      if (isHeldUp(mutableRun, run)) {
        break;
      }
      Starting.fetch(mutableRun, run);
    }
    if (mutableRun.containers.stream().filter(run -> run.is(ContainerRole.MAIN)).allMatch(ContainerRun::isDone)) {
      through(mutableRun);
    }
  }

  private static List<ContainerRun> idle(MutableRun mutableRun, ContainerRole role) {
    return mutableRun.containers.stream().filter(run -> run.is(role) && run.state() instanceof Idle).toList();
  }

  /** Main containers start together, but each waits for the postStart hooks of those listed before it. */
  private static boolean isHeldUp(MutableRun mutableRun, ContainerRun run) {
    return mutableRun.containers.stream().takeWhile(each -> !each.name().equals(run.name()))
        .anyMatch(each -> each.is(ContainerRole.MAIN) && each.spec().definition().lifecycle().hasPostStart()
            && (each.state() instanceof Fetching || each.state() instanceof Creating));
  }

  private static void through(MutableRun mutableRun) {
    mutableRun.stage = new Stopping(new Through(), mutableRun.now.plus(mutableRun.spec.grace()));
  }

  private static void retry(MutableRun mutableRun) {
    for (var run : List.copyOf(mutableRun.containers)) {
      if (run.wakeAt().map(due -> isDue(due, mutableRun.now)).orElse(false)) {
        retry(mutableRun, run);
      }
    }
  }

  /** Nothing waits longer than the longest delay: if it seems to, the clock was set back. */
  static boolean isDue(Instant due, Instant now) {
    return !now.isBefore(due) || due.isAfter(now.plus(RetryDelay.LONGEST));
  }

  private static void retry(MutableRun mutableRun, ContainerRun run) {
    switch (run.state()) {
      case FetchFailed failed when failed.reason().equals(Starting.PULL_FAILED) -> {
        mutableRun.event(run, "BackOff", "Back-off pulling image \"" + failed.image() + "\"");
        mutableRun.warn(run, "Failed", "Error: ImagePullBackOff");
        mutableRun.put(run.in(
            new FetchDelayed(failed.image(), failed.message(), mutableRun.now.plus(run.failures().delay()))));
      }
      case CreateFailed failed when Starting.wasMade(failed.reason()) -> Ending.pause(mutableRun, run, mutableRun.now);
      case FetchFailed _, FetchDelayed _, CreateFailed _ -> Starting.fetch(mutableRun, run);
      case Crashed _ -> Starting.fetch(mutableRun, run.delayed(run.crashes().next(mutableRun.now), run.failures()));
      case Idle _, Fetching _, Creating _, Live _, Halting _, Done _ -> { }
    }
  }
}
