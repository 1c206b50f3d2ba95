package dev.keelson.agent.pod;

import dev.keelson.agent.pod.Stage.Cause.Deleted;
import dev.keelson.agent.pod.Stage.Cause.FailedByNode;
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
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;

/**
 * The state machine of a pod: records the signal, then advances the pod as far as possible.
 *
 * <p>The same run, signal and time result in the same step. Late or repeated signals have no effect.
 */
public final class PodStateMachine {
  private PodStateMachine() {}

  public static Step begin(RunSpec spec, Instant now) {
    var mutableRun = new MutableRun(PodRun.fresh(spec, now), now);
    if (spec.deleting()) {
      mutableRun.stage = new Stopping(new Deleted(), now);
    } else {
      mutableRun.actions.add(new Action.CreateSandbox());
    }
    return advance(mutableRun);
  }

  /** Returns the first step of a pod that an earlier agent has run. */
  public static Step resume(PodRun run, Instant now) {
    var step = on(run, new Signal.SpecChanged(run.spec()), now);
    // Earlier requests were sent to a runtime that no longer exists.
    return switch (step.run().stage()) {
      case Preparing _ -> with(step, new Action.CreateSandbox());
      case Ended _ when run.hasEnded() -> with(step, new Action.RemoveSandbox());
      case Initializing _, Initialized _, Restarting _, RecreatingSandbox _, Suspended _, Stopping _, Ended _ -> step;
    };
  }

  private static Step with(Step step, Action action) {
    return new Step(step.run(), Stream.concat(step.actions().stream(), Stream.of(action)).toList());
  }

  public static Step on(PodRun run, Signal signal, Instant now) {
    var mutableRun = new MutableRun(run, now);
    switch (signal) {
      case Signal.SpecChanged(var spec) -> SpecUpdate.apply(mutableRun, spec);
      case Signal.SandboxCreated(var addresses) -> sandboxCreated(mutableRun, addresses);
      case Signal.ContainersFound(var names) -> StartupSequence.containersFound(mutableRun, names);
      case Signal.PullStarted began -> ContainerStart.pullStarted(mutableRun, began);
      case Signal.ImagePulled imagePulled -> ContainerStart.imagePulled(mutableRun, imagePulled);
      case Signal.PullFailed refused -> ContainerStart.pullFailed(mutableRun, refused);
      case Signal.Started began -> {
        ContainerStart.containerStarted(mutableRun, began);
        SpecUpdate.applyDeferred(mutableRun, began.container());
      }
      case Signal.StartFailed refused -> {
        ContainerStart.startFailed(mutableRun, refused);
        SpecUpdate.applyDeferred(mutableRun, refused.container());
      }
      case Signal.PostStartBegan(var container) -> ContainerStart.hookBegan(mutableRun, container);
      case Signal.PostStartFailed failed -> {
        ContainerStart.hookFailed(mutableRun, failed);
        SpecUpdate.applyDeferred(mutableRun, failed.container());
      }
      case Signal.ImageFound found -> SpecUpdate.imageFound(mutableRun, found);
      case Signal.ResizeNeedsRestart(var container) -> SpecUpdate.restartForResize(mutableRun, container);
      case Signal.Exited exited -> PodTermination.exited(mutableRun, exited);
      case Signal.Probed probed -> ContainerStart.probed(mutableRun, probed);
      case Signal.StartupProbePassed(var container) -> ContainerStart.startupProbePassed(mutableRun, container);
      case Signal.ProbeFailed probeFailed -> PodTermination.probeFailed(mutableRun, probeFailed);
      case Signal.SandboxLost _ -> SandboxRecreation.begin(mutableRun);
      case Signal.SandboxRemoved _ -> PodTermination.sandboxRemoved(mutableRun);
      case Signal.PodRejected refused -> PodTermination.rejected(mutableRun, refused);
      case Signal.NodeShutdown(var graceMax) -> Suspension.begin(mutableRun, graceMax);
      case Signal.Tick _ -> { }
    }
    return advance(mutableRun);
  }

  /**
   * Returns the containers whose preStop hooks begin as soon as the pod terminates, before their turn to stop. These
   * are the sidecars: a main container may wait for what a sidecar's hook does, or use up the whole grace period.
   */
  public static List<ContainerSpec> earlyPreStopHooks(PodRun run) {
    return specs(run, true).filter(spec -> spec.definition().lifecycle().hasPreStop()).toList();
  }

  /** Returns the stop order for the containers of a force-deleted pod: sidecars last, each group in parallel. */
  public static List<List<ContainerSpec>> forcedStopOrder(PodRun run) {
    return List.of(specs(run, false).toList(), specs(run, true).toList());
  }

  private static Stream<ContainerSpec> specs(PodRun run, boolean sidecars) {
    return run.containers().stream().filter(each -> each.hasRole(ContainerRole.SIDECAR) == sidecars)
        .map(ContainerRun::spec);
  }

  private static void sandboxCreated(MutableRun mutableRun, List<String> addresses) {
    if (mutableRun.stage instanceof Preparing) {
      mutableRun.addresses = addresses;
      mutableRun.stage = new Initializing();
    }
  }

  /** Advances until the stage is stable. That terminates, because only a signal leads back to an earlier stage. */
  private static Step advance(MutableRun mutableRun) {
    Stage before;
    do {
      before = mutableRun.stage;
      checkActiveDeadline(mutableRun);
      switch (mutableRun.stage) {
        case Initializing _ -> StartupSequence.initialize(mutableRun);
        case Initialized _ -> StartupSequence.startContainers(mutableRun);
        case Restarting restarting -> RestartAll.advance(mutableRun, restarting);
        case RecreatingSandbox recreating -> SandboxRecreation.advance(mutableRun, recreating);
        case Suspended suspended -> Suspension.advance(mutableRun, suspended);
        case Stopping stopping -> PodTermination.stop(mutableRun, stopping);
        case Preparing _, Ended _ -> { }
      }
    } while (!mutableRun.stage.equals(before));
    return mutableRun.step();
  }

  private static void checkActiveDeadline(MutableRun mutableRun) {
    var deadline = mutableRun.spec.activeDeadline();
    boolean withinDeadline = deadline.isEmpty() || mutableRun.now.isBefore(mutableRun.startTime.plus(deadline.get()));
    if (withinDeadline || mutableRun.stage instanceof Stopping || mutableRun.stage instanceof Ended) {
      return;
    }
    mutableRun.stage = new Stopping(FailedByNode.DEADLINE, mutableRun.now.plus(mutableRun.spec.grace()));
    mutableRun.actions.add(new Action.RecordEvent(false, FailedByNode.DEADLINE.reason(),
        FailedByNode.DEADLINE.message(), ""));
  }
}
