package dev.keelson.agent.pod;

import dev.keelson.agent.pod.RunState.Afterwards;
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
import dev.keelson.agent.pod.Stage.Cause.Deleted;
import dev.keelson.agent.pod.Stage.Cause.Through;
import dev.keelson.agent.pod.Stage.Ended;
import dev.keelson.agent.pod.Stage.Initialising;
import dev.keelson.agent.pod.Stage.Preparing;
import dev.keelson.agent.pod.Stage.Renewing;
import dev.keelson.agent.pod.Stage.Restarting;
import dev.keelson.agent.pod.Stage.Stopping;
import dev.keelson.agent.pod.Stage.Suspended;
import dev.keelson.agent.pod.Stage.Working;
import dev.keelson.agent.pod.spec.ContainerRole;
import dev.keelson.agent.pod.spec.ContainerSpec;
import dev.keelson.agent.pod.spec.RunSpec;

/** Handles a new version of the pod's object: images may have changed, and the pod may have been deleted. */
final class SpecUpdate {
  private SpecUpdate() {}

  static void take(MutableRun mutableRun, RunSpec spec) {
    mutableRun.spec = spec;
    for (var asked : spec.containers()) {
      mutableRun.container(asked.name()).ifPresentOrElse(
          run -> take(mutableRun, run, asked), () -> join(mutableRun, ContainerRun.of(asked)));
    }
    if (spec.deleting()) {
      delete(mutableRun);
    }
  }

  /** Of a pod that runs nothing else can be added. */
  private static void join(MutableRun mutableRun, ContainerRun run) {
    if (run.is(ContainerRole.EPHEMERAL) && !(mutableRun.stage instanceof Ended)) {
      mutableRun.containers.add(run);
    }
  }

  private static void take(MutableRun mutableRun, ContainerRun run, ContainerSpec asked) {
    if (run.spec().image().equals(asked.image())) {
      mutableRun.put(run.asked(asked));
    } else if (!(run.state() instanceof Creating)) {
      mutableRun.put(otherImage(mutableRun, run.asked(asked)));
    }
  }

  /**
   * A container that is just being started has its old image. Once it has started, it is restarted with the new one.
   */
  static void catchUp(MutableRun mutableRun, String container) {
    mutableRun.spec.containers().stream().filter(asked -> asked.name().equals(container)).forEach(
        asked -> mutableRun.container(container).ifPresent(run -> take(mutableRun, run, asked)));
  }

  /** The pod may have got another image while no agent was there to see it. */
  static void imageFound(MutableRun mutableRun, Signal.ImageFound found) {
    mutableRun.container(found.container())
        .filter(run -> run.state() instanceof Live && !run.spec().image().equals(found.image()))
        .ifPresent(run -> mutableRun.put(otherImage(mutableRun, run)));
  }

  /** A container that runs is replaced, one that was delayed tries at once. */
  private static ContainerRun otherImage(MutableRun mutableRun, ContainerRun run) {
    return switch (run.state()) {
      case Live live -> replace(mutableRun, run, live, "definition changed, will be restarted");
      case FetchFailed _, FetchDelayed _, CreateFailed _, Crashed _ ->
          run.delayed(RetryDelay.NONE, RetryDelay.NONE).in(new Idle());
      case Fetching _ -> {
        mutableRun.actions.add(new Action.PullImage(run.spec()));
        yield run;
      }
      case Idle _, Creating _, Halting _, Done _ -> run;
    };
  }

  static void restartForResize(MutableRun mutableRun, String container) {
    mutableRun.container(container).ifPresent(run -> {
      if (run.state() instanceof Live live) {
        mutableRun.put(replace(mutableRun, run, live, "resize requires restart"));
      }
    });
  }

  private static ContainerRun replace(MutableRun mutableRun, ContainerRun run, Live live, String why) {
    mutableRun.event(run, "Killing", "Container " + run.name() + " " + why);
    mutableRun.actions.add(new Action.StopContainer(run.spec(), mutableRun.spec.grace()));
    return run.in(new Halting(live, mutableRun.now.plus(mutableRun.spec.grace()), Afterwards.REPLACEMENT));
  }

  private static void delete(MutableRun mutableRun) {
    var killAt = mutableRun.now.plus(mutableRun.spec.grace());
    switch (mutableRun.stage) {
      case Preparing _, Initialising _, Working _, Restarting _, Renewing _ ->
          mutableRun.stage = new Stopping(new Deleted(), killAt);
      case Suspended(var due, _) -> mutableRun.stage = new Stopping(new Deleted(), due).atLatest(killAt, new Deleted());
      case Stopping stopping -> {
        boolean through = stopping.cause() instanceof Through;
        mutableRun.stage = stopping.atLatest(killAt, through ? new Deleted() : stopping.cause());
      }
      case Ended _ -> { }
    }
  }
}
