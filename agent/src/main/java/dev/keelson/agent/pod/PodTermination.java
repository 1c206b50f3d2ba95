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
import dev.keelson.agent.pod.Stage.Cause;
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
import dev.keelson.agent.pod.spec.RestartAction;
import dev.keelson.orchestrator.types.core.v1.RestartPolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/** Handles containers that terminate by themselves, and pods that have to be stopped. */
final class PodTermination {
  /** The least time that an evicted pod gets to stop. */
  private static final Duration EVICTION_GRACE_MIN = Duration.ofSeconds(1);

  private PodTermination() {}

  static void exited(MutableRun mutableRun, Signal.Exited exited) {
    mutableRun.container(exited.container()).ifPresent(run -> {
      switch (run.state()) {
        case Running live -> afterExit(mutableRun, ended(mutableRun, run, live, exited.end()),
            run.spec().onExit(exited.end().exitCode(), mutableRun.spec.restartPolicy()), mutableRun.now);
        case Terminating(var was, _, var afterExit) -> {
          var ended = ended(mutableRun, run, was, exited.end());
          switch (afterExit) {
            case STAY_TERMINATED -> mutableRun.put(ended.withState(new Terminated()));
            case REPLACEMENT -> mutableRun.put(ended.withState(new RestartBackOff(mutableRun.now)));
            // The backoff counts from the previous exit, so a container that rarely fails restarts at once.
            case RETRY -> afterExit(mutableRun, ended, afterProbe(mutableRun, run, exited.end().exitCode()),
                run.last().map(Termination::finishedAt).orElse(mutableRun.now));
          }
        }
        case Idle _, PullingImage _, ImagePullFailed _, ImagePullBackOff _, Creating _, CreateFailed _,
            RestartBackOff _, Terminated _ -> { }
      }
    });
  }

  private static ContainerRun ended(MutableRun mutableRun, ContainerRun run, Running live, ContainerExit end) {
    var id = run.instance().map(Instance::id).orElse("");
    return run.afterExit(Termination.of(end, live.startedAt(), mutableRun.now, id));
  }

  /** Returns the restart action after a failed probe, which counts as a failure even with exit code 0. */
  private static RestartAction afterProbe(MutableRun mutableRun, ContainerRun run, int exitCode) {
    return run.spec().rule(exitCode).orElse(isRetried(mutableRun, run) ? RestartAction.RESTART : RestartAction.NONE);
  }

  private static boolean isRetried(MutableRun mutableRun, ContainerRun run) {
    return run.spec().restartPolicy(mutableRun.spec.restartPolicy()) != RestartPolicy.NEVER;
  }

  /** Applies the restart action after an exit. The backoff counts from {@code since}. */
  private static void afterExit(MutableRun mutableRun, ContainerRun run, RestartAction action, Instant since) {
    switch (mutableRun.stage instanceof Stopping ? RestartAction.NONE : action) {
      case NONE -> mutableRun.put(run.withState(new Terminated()));
      case RESTART -> backOff(mutableRun, run, since);
      case RESTART_ALL_CONTAINERS -> RestartAll.begin(mutableRun, run);
    }
  }

  /** Schedules a restart: the first at once, later ones with a growing delay after {@code since}. */
  static void backOff(MutableRun mutableRun, ContainerRun run, Instant since) {
    var delay = run.crashes().at(mutableRun.now);
    var due = since.plus(delay.delay());
    boolean waits = due.isAfter(mutableRun.now);
    if (waits) {
      recordBackOff(mutableRun, run);
    }
    mutableRun.put(run.withBackoffs(delay, run.failures()).withState(new RestartBackOff(waits ? due : mutableRun.now)));
  }

  static void recordBackOff(MutableRun mutableRun, ContainerRun run) {
    mutableRun.warn(run, "BackOff", "Back-off restarting failed container %s in pod %s_%s(%s)"
        .formatted(run.name(), mutableRun.spec.name(), mutableRun.spec.namespace(), mutableRun.spec.uid()));
  }

  /** Stops the container. As in kubelet, the event announces a restart only if the restart policy allows one. */
  static void probeFailed(MutableRun mutableRun, Signal.ProbeFailed probeFailed) {
    mutableRun.container(probeFailed.container()).ifPresent(run -> {
      if (run.state() instanceof Running live && !(mutableRun.stage instanceof Stopping)) {
        mutableRun.event(run, "Killing", "Container " + run.name() + " failed " + probeFailed.probe() + " probe"
            + (isRetried(mutableRun, run) ? ", will be restarted" : ""));
        var grace = probeFailed.grace().orElse(mutableRun.spec.grace());
        mutableRun.actions.add(new Action.StopContainer(run.spec(), grace));
        mutableRun.put(run.withState(new Terminating(live, mutableRun.now.plus(grace), AfterExit.RETRY)));
      }
    });
  }

  static void rejected(MutableRun mutableRun, Signal.PodRejected refused) {
    var failure = new FailedByNode(refused.reason(), refused.message());
    var grace = Collections.min(List.of(refused.graceMax(), mutableRun.spec.grace()));
    var killAt = mutableRun.now.plus(Collections.max(List.of(grace, EVICTION_GRACE_MIN)));
    switch (mutableRun.stage) {
      case Preparing _ when mutableRun.containers.stream().noneMatch(ContainerRun::hasRun) ->
          end(mutableRun, new FailedByNode(refused.reason(), "Pod was rejected: " + refused.message()));
      case Preparing _, Initializing _, Initialized _, Restarting _, RecreatingSandbox _ ->
          mutableRun.stage = new Stopping(failure, killAt);
      case Suspended(var due, _) -> mutableRun.stage = new Stopping(failure, due).atLatest(killAt, failure);
      case Stopping stopping -> mutableRun.stage = stopping.atLatest(killAt, failure);
      case Ended _ -> {
        return;
      }
    }
    mutableRun.actions.add(new Action.RecordEvent(true, refused.reason(), refused.message(), ""));
  }

  static void stop(MutableRun mutableRun, Stopping stopping) {
    if (stopContainers(mutableRun, stopping.killAt())) {
      terminateMainContainers(mutableRun);
      end(mutableRun, stopping.cause());
    }
  }

  /**
   * Stops the main containers together, then the sidecars one by one in reverse order. The sidecars' preStop hooks
   * start earlier: see {@link PodRun#killAt}.
   *
   * @return whether all have stopped
   */
  static boolean stopContainers(MutableRun mutableRun, Instant killAt) {
    mutableRun.containers.replaceAll(PodTermination::cancelStart);
    var first = mutableRun.containers.stream().filter(run -> !run.hasRole(ContainerRole.SIDECAR)).toList();
    first.forEach(run -> stopContainer(mutableRun, run, killAt));
    if (first.stream().anyMatch(PodTermination::isBusy)) {
      return false;
    }
    for (var run : mutableRun.containers.reversed()) {
      if (isBusy(run)) {
        stopContainer(mutableRun, run, killAt);
        return false;
      }
    }
    return true;
  }

  private static ContainerRun cancelStart(ContainerRun run) {
    return switch (run.state()) {
      case Idle _, PullingImage _, ImagePullFailed _, ImagePullBackOff _, CreateFailed _, RestartBackOff _ ->
          run.withState(run.last().isPresent() ? new Terminated() : new Idle());
      case Creating _, Running _, Terminating _, Terminated _ -> run;
    };
  }

  /** Whether the container runs or is being created; in the latter case it can be stopped only once it runs. */
  static boolean isBusy(ContainerRun run) {
    return run.isAlive() || run.state() instanceof Creating;
  }

  /** Repeats the request for a terminating container only if the grace period has become shorter. */
  private static void stopContainer(MutableRun mutableRun, ContainerRun run, Instant killAt) {
    var left = Duration.between(mutableRun.now, killAt);
    var stop = new Action.StopContainer(run.spec(), left.isNegative() ? Duration.ZERO : left);
    switch (run.state()) {
      case Running live -> {
        mutableRun.event(run, "Killing", "Stopping container " + run.name());
        mutableRun.actions.add(stop);
        mutableRun.put(run.withState(new Terminating(live, killAt, AfterExit.STAY_TERMINATED)));
      }
      case Terminating(var was, var before, _) -> {
        boolean sooner = killAt.isBefore(before);
        if (sooner) {
          mutableRun.actions.add(stop);
        }
        mutableRun.put(run.withState(new Terminating(was, sooner ? killAt : before, AfterExit.STAY_TERMINATED)));
      }
      case Idle _, PullingImage _, ImagePullFailed _, ImagePullBackOff _, Creating _, CreateFailed _,
          RestartBackOff _, Terminated _ -> { }
    }
  }

  /** Marks the main containers as terminated. Those that never ran get the reason ContainerStatusUnknown. */
  private static void terminateMainContainers(MutableRun mutableRun) {
    boolean initialized = mutableRun.step().run().isInitialized();
    for (var run : List.copyOf(mutableRun.containers)) {
      if (initialized && run.hasRole(ContainerRole.MAIN) && !run.isDone()) {
        mutableRun.put((run.last().isPresent() ? run : run.afterExit(Termination.unknown()))
            .withState(new Terminated()));
      }
    }
  }

  private static void end(MutableRun mutableRun, Cause cause) {
    mutableRun.stage = new Ended(cause);
    mutableRun.actions.add(new Action.RemoveSandbox());
  }

  static void sandboxRemoved(MutableRun mutableRun) {
    if (mutableRun.stage instanceof Ended(var cause, _)) {
      mutableRun.stage = new Ended(cause, true);
    }
  }
}
