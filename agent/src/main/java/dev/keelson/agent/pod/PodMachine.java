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
public final class PodMachine {
  private PodMachine() {}

  public static Step begin(RunSpec spec, Instant now) {
    var mutableRun = new MutableRun(PodRun.fresh(spec, now), now);
    if (spec.deleting()) {
      mutableRun.stage = new Stopping(new Deleted(), now);
    } else {
      mutableRun.actions.add(new Action.CreateSandbox());
    }
    return settle(mutableRun);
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
      case Signal.SandboxCreated(var addresses) -> sandboxed(mutableRun, addresses);
      case Signal.ContainersFound(var names) -> Progress.containersFound(mutableRun, names);
      case Signal.PullStarted began -> Starting.pullStarted(mutableRun, began);
      case Signal.ImagePulled imagePulled -> Starting.imagePulled(mutableRun, imagePulled);
      case Signal.PullFailed refused -> Starting.pullFailed(mutableRun, refused);
      case Signal.Started began -> {
        Starting.containerStarted(mutableRun, began);
        SpecUpdate.catchUp(mutableRun, began.container());
      }
      case Signal.StartFailed refused -> {
        Starting.startFailed(mutableRun, refused);
        SpecUpdate.catchUp(mutableRun, refused.container());
      }
      case Signal.PostStartBegan(var container) -> Starting.hookBegan(mutableRun, container);
      case Signal.PostStartFailed failed -> {
        Starting.hookFailed(mutableRun, failed);
        SpecUpdate.catchUp(mutableRun, failed.container());
      }
      case Signal.ImageFound found -> SpecUpdate.imageFound(mutableRun, found);
      case Signal.ResizeNeedsRestart(var container) -> SpecUpdate.restartForResize(mutableRun, container);
      case Signal.Exited exited -> PodTermination.exited(mutableRun, exited);
      case Signal.Probed probed -> Starting.probed(mutableRun, probed);
      case Signal.StartupProbePassed(var container) -> Starting.startupProbePassed(mutableRun, container);
      case Signal.ProbeFailed probeFailed -> PodTermination.probeFailed(mutableRun, probeFailed);
      case Signal.SandboxLost _ -> SandboxRecreation.begin(mutableRun);
      case Signal.SandboxRemoved _ -> PodTermination.sandboxRemoved(mutableRun);
      case Signal.PodRejected refused -> PodTermination.rejected(mutableRun, refused);
      case Signal.NodeShutdown(var graceMax) -> Suspension.begin(mutableRun, graceMax);
      case Signal.Tick _ -> { }
    }
    return settle(mutableRun);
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
    return run.containers().stream().filter(each -> each.is(ContainerRole.SIDECAR) == sidecars).map(ContainerRun::spec);
  }

  private static void sandboxed(MutableRun mutableRun, List<String> addresses) {
    if (mutableRun.stage instanceof Preparing) {
      mutableRun.addresses = addresses;
      mutableRun.stage = new Initializing();
    }
  }

  /** Advances until the stage is stable. That terminates, because only a signal leads back to an earlier stage. */
  private static Step settle(MutableRun mutableRun) {
    Stage before;
    do {
      before = mutableRun.stage;
      expire(mutableRun);
      switch (mutableRun.stage) {
        case Initializing _ -> Progress.initialize(mutableRun);
        case Initialized _ -> Progress.startContainers(mutableRun);
        case Restarting restarting -> RestartAll.advance(mutableRun, restarting);
        case RecreatingSandbox recreating -> SandboxRecreation.advance(mutableRun, recreating);
        case Suspended suspended -> Suspension.advance(mutableRun, suspended);
        case Stopping stopping -> PodTermination.stop(mutableRun, stopping);
        case Preparing _, Ended _ -> { }
      }
    } while (!mutableRun.stage.equals(before));
    return mutableRun.step();
  }

  private static void expire(MutableRun mutableRun) {
    var life = mutableRun.spec.activeDeadline();
    boolean young = life.isEmpty() || mutableRun.now.isBefore(mutableRun.startTime.plus(life.get()));
    if (young || mutableRun.stage instanceof Stopping || mutableRun.stage instanceof Ended) {
      return;
    }
    mutableRun.stage = new Stopping(FailedByNode.DEADLINE, mutableRun.now.plus(mutableRun.spec.grace()));
    mutableRun.actions.add(new Action.RecordEvent(false, FailedByNode.DEADLINE.reason(),
        FailedByNode.DEADLINE.message(), ""));
  }
}
