package dev.keelson.agent.pod;

import dev.keelson.agent.pod.RunState.AfterExit;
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
import dev.keelson.agent.pod.Stage.Cause.Deleted;
import dev.keelson.agent.pod.Stage.Cause.Finished;
import dev.keelson.agent.pod.Stage.Ended;
import dev.keelson.agent.pod.Stage.Initialized;
import dev.keelson.agent.pod.Stage.Initializing;
import dev.keelson.agent.pod.Stage.Preparing;
import dev.keelson.agent.pod.Stage.RecreatingSandbox;
import dev.keelson.agent.pod.Stage.Restarting;
import dev.keelson.agent.pod.Stage.Stopping;
import dev.keelson.agent.pod.Stage.Suspended;
import dev.keelson.agent.pod.spec.ContainerRole;
import dev.keelson.agent.pod.spec.ContainerSpec;
import dev.keelson.agent.pod.spec.RunSpec;

/** Handles a new version of the pod's object: images may have changed, and the pod may have been deleted. */
final class SpecUpdate {
  private SpecUpdate() {}

  static void apply(MutableRun mutableRun, RunSpec spec) {
    mutableRun.spec = spec;
    for (var desired : spec.containers()) {
      mutableRun.container(desired.name()).ifPresentOrElse(
          run -> apply(mutableRun, run, desired), () -> addEphemeral(mutableRun, ContainerRun.of(desired)));
    }
    if (spec.deleting()) {
      delete(mutableRun);
    }
  }

  /** Only ephemeral containers can be added to an existing pod. */
  private static void addEphemeral(MutableRun mutableRun, ContainerRun run) {
    if (run.hasRole(ContainerRole.EPHEMERAL) && !(mutableRun.stage instanceof Ended)) {
      mutableRun.containers.add(run);
    }
  }

  private static void apply(MutableRun mutableRun, ContainerRun run, ContainerSpec desired) {
    if (run.spec().image().equals(desired.image())) {
      mutableRun.put(run.withSpec(desired));
    } else if (!(run.state() instanceof Creating)) {
      mutableRun.put(imageChanged(mutableRun, run.withSpec(desired)));
    }
  }

  /** Applies a change of the image that was deferred while the container was being created. */
  static void applyDeferred(MutableRun mutableRun, String container) {
    mutableRun.spec.containers().stream().filter(desired -> desired.name().equals(container)).forEach(
        desired -> mutableRun.container(container).ifPresent(run -> apply(mutableRun, run, desired)));
  }

  /** Restarts a running container whose image was changed while no agent was running. */
  static void imageFound(MutableRun mutableRun, Signal.ImageFound found) {
    mutableRun.container(found.container())
        .filter(run -> run.state() instanceof Running && !run.spec().image().equals(found.image()))
        .ifPresent(run -> mutableRun.put(imageChanged(mutableRun, run)));
  }

  /** Handles a new image: a running container is replaced, and one in backoff is retried at once. */
  private static ContainerRun imageChanged(MutableRun mutableRun, ContainerRun run) {
    return switch (run.state()) {
      case Running live -> replace(mutableRun, run, live, "definition changed, will be restarted");
      case ImagePullFailed _, ImagePullBackOff _, CreateFailed _, RestartBackOff _ ->
          run.withBackoffs(RetryDelay.NONE, RetryDelay.NONE).withState(new Idle());
      case PullingImage _ -> {
        mutableRun.actions.add(new Action.PullImage(run.spec()));
        yield run;
      }
      case Idle _, Creating _, Terminating _, Terminated _ -> run;
    };
  }

  static void restartForResize(MutableRun mutableRun, String container) {
    mutableRun.container(container).ifPresent(run -> {
      if (run.state() instanceof Running live) {
        mutableRun.put(replace(mutableRun, run, live, "resize requires restart"));
      }
    });
  }

  private static ContainerRun replace(MutableRun mutableRun, ContainerRun run, Running live, String why) {
    mutableRun.event(run, "Killing", "Container " + run.name() + " " + why);
    mutableRun.actions.add(new Action.StopContainer(run.spec(), mutableRun.spec.grace()));
    return run.withState(new Terminating(live, mutableRun.now.plus(mutableRun.spec.grace()), AfterExit.REPLACEMENT));
  }

  private static void delete(MutableRun mutableRun) {
    var killAt = mutableRun.now.plus(mutableRun.spec.grace());
    switch (mutableRun.stage) {
      case Preparing _, Initializing _, Initialized _, Restarting _, RecreatingSandbox _ ->
          mutableRun.stage = new Stopping(new Deleted(), killAt);
      case Suspended(var due, _) -> mutableRun.stage = new Stopping(new Deleted(), due).atLatest(killAt, new Deleted());
      case Stopping stopping -> {
        boolean finished = stopping.cause() instanceof Finished;
        mutableRun.stage = stopping.atLatest(killAt, finished ? new Deleted() : stopping.cause());
      }
      case Ended _ -> { }
    }
  }
}
