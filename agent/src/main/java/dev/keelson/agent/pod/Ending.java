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
import dev.keelson.agent.pod.Stage.Cause;
import dev.keelson.agent.pod.Stage.Cause.Verdict;
import dev.keelson.agent.pod.Stage.Ended;
import dev.keelson.agent.pod.Stage.Initialising;
import dev.keelson.agent.pod.Stage.Preparing;
import dev.keelson.agent.pod.Stage.Renewing;
import dev.keelson.agent.pod.Stage.Restarting;
import dev.keelson.agent.pod.Stage.Stopping;
import dev.keelson.agent.pod.Stage.Suspended;
import dev.keelson.agent.pod.Stage.Working;
import dev.keelson.agent.pod.spec.ContainerRole;
import dev.keelson.agent.pod.spec.RestartAction;
import dev.keelson.orchestrator.types.core.v1.RestartPolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;

/** Handles containers that terminate by themselves, and pods that have to be stopped. */
final class Ending {
  /** The least time that an evicted pod gets to stop. */
  private static final Duration GRACE_REFUSED = Duration.ofSeconds(1);

  private Ending() {}

  static void exited(MutableRun mutableRun, Signal.Exited exited) {
    mutableRun.container(exited.container()).ifPresent(run -> {
      switch (run.state()) {
        case Live live -> after(mutableRun, ended(mutableRun, run, live, exited.end()),
            run.spec().onExit(exited.end().exitCode(), mutableRun.spec.restartPolicy()), mutableRun.now);
        case Halting(var was, _, var afterwards) -> {
          var ended = ended(mutableRun, run, was, exited.end());
          switch (afterwards) {
            case REST -> mutableRun.put(ended.in(new Done()));
            case REPLACEMENT -> mutableRun.put(ended.in(new Crashed(mutableRun.now)));
            // From the end before, so that what fails rarely never waits.
            case RETRY -> after(mutableRun, ended, afterProbe(mutableRun, run, exited.end().exitCode()),
                run.last().map(Termination::finishedAt).orElse(mutableRun.now));
          }
        }
        case Idle _, Fetching _, FetchFailed _, FetchDelayed _, Creating _, CreateFailed _, Crashed _, Done _ -> { }
      }
    });
  }

  private static ContainerRun ended(MutableRun mutableRun, ContainerRun run, Live live, End end) {
    var id = run.instance().map(Instance::id).orElse("");
    return run.ended(Termination.of(end, live.startedAt(), mutableRun.now, id));
  }

  /** A container that failed a probe has failed, also if it then exits with code 0. */
  private static RestartAction afterProbe(MutableRun mutableRun, ContainerRun run, int exitCode) {
    return run.spec().rule(exitCode).orElse(isRetried(mutableRun, run) ? RestartAction.RESTART : RestartAction.NONE);
  }

  private static boolean isRetried(MutableRun mutableRun, ContainerRun run) {
    return run.spec().restartPolicy(mutableRun.spec.restartPolicy()) != RestartPolicy.NEVER;
  }

  /** A crash delay counts from {@code since}. */
  private static void after(MutableRun mutableRun, ContainerRun run, RestartAction action, Instant since) {
    switch (mutableRun.stage instanceof Stopping ? RestartAction.NONE : action) {
      case NONE -> mutableRun.put(run.in(new Done()));
      case RESTART -> pause(mutableRun, run, since);
      case RESTART_ALL_CONTAINERS -> RestartAll.begin(mutableRun, run);
    }
  }

  /** Until it is started again: the first time at once, then ever longer after {@code since}. */
  static void pause(MutableRun mutableRun, ContainerRun run, Instant since) {
    var delay = run.crashes().at(mutableRun.now);
    var due = since.plus(delay.delay());
    boolean waits = due.isAfter(mutableRun.now);
    if (waits) {
      recordBackOff(mutableRun, run);
    }
    mutableRun.put(run.delayed(delay, run.failures()).in(new Crashed(waits ? due : mutableRun.now)));
  }

  static void recordBackOff(MutableRun mutableRun, ContainerRun run) {
    mutableRun.warn(run, "BackOff", "Back-off restarting failed container %s in pod %s_%s(%s)"
        .formatted(run.name(), mutableRun.spec.name(), mutableRun.spec.namespace(), mutableRun.spec.uid()));
  }

  /** Kubelet says so of what is started again, and of nothing else. */
  static void failing(MutableRun mutableRun, Signal.ProbeFailed failing) {
    mutableRun.container(failing.container()).ifPresent(run -> {
      if (run.state() instanceof Live live && !(mutableRun.stage instanceof Stopping)) {
        mutableRun.event(run, "Killing", "Container " + run.name() + " failed " + failing.probe() + " probe"
            + (isRetried(mutableRun, run) ? ", will be restarted" : ""));
        var grace = failing.grace().orElse(mutableRun.spec.grace());
        mutableRun.actions.add(new Action.StopContainer(run.spec(), grace));
        mutableRun.put(run.in(new Halting(live, mutableRun.now.plus(grace), Afterwards.RETRY)));
      }
    });
  }

  static void refused(MutableRun mutableRun, Signal.PodRejected refused) {
    var verdict = new Verdict(refused.reason(), refused.message());
    var grace = Collections.min(List.of(refused.graceMax(), mutableRun.spec.grace()));
    var killAt = mutableRun.now.plus(Collections.max(List.of(grace, GRACE_REFUSED)));
    switch (mutableRun.stage) {
      case Preparing _ when mutableRun.containers.stream().noneMatch(ContainerRun::hasRun) ->
          end(mutableRun, new Verdict(refused.reason(), "Pod was rejected: " + refused.message()));
      case Preparing _, Initialising _, Working _, Restarting _, Renewing _ ->
          mutableRun.stage = new Stopping(verdict, killAt);
      case Suspended(var due, _) -> mutableRun.stage = new Stopping(verdict, due).atLatest(killAt, verdict);
      case Stopping stopping -> mutableRun.stage = stopping.atLatest(killAt, verdict);
      case Ended _ -> {
        return;
      }
    }
    mutableRun.actions.add(new Action.RecordEvent(true, refused.reason(), refused.message(), ""));
  }

  static void stop(MutableRun mutableRun, Stopping stopping) {
    if (quieten(mutableRun, stopping.killAt())) {
      settle(mutableRun);
      end(mutableRun, stopping.cause());
    }
  }

  /**
   * Main containers are stopped together, then sidecars one after another, the last one first. Their preStop hooks do
   * not wait for that: see {@link PodRun#killAt}.
   *
   * @return whether all have stopped
   */
  static boolean quieten(MutableRun mutableRun, Instant killAt) {
    mutableRun.containers.replaceAll(Ending::giveUp);
    var first = mutableRun.containers.stream().filter(run -> !run.is(ContainerRole.SIDECAR)).toList();
    first.forEach(run -> halt(mutableRun, run, killAt));
    if (first.stream().anyMatch(Ending::isBusy)) {
      return false;
    }
    for (var run : mutableRun.containers.reversed()) {
      if (isBusy(run)) {
        halt(mutableRun, run, killAt);
        return false;
      }
    }
    return true;
  }

  /** What has not been started, or not again, will not be. */
  private static ContainerRun giveUp(ContainerRun run) {
    return switch (run.state()) {
      case Idle _, Fetching _, FetchFailed _, FetchDelayed _, CreateFailed _, Crashed _ ->
          run.in(run.last().isPresent() ? new Done() : new Idle());
      case Creating _, Live _, Halting _, Done _ -> run;
    };
  }

  /** A container that is being started is stopped when it runs. */
  static boolean isBusy(ContainerRun run) {
    return run.isAlive() || run.state() instanceof Creating;
  }

  /** A container that is already being stopped is only asked again with a shorter grace period. */
  private static void halt(MutableRun mutableRun, ContainerRun run, Instant killAt) {
    var left = Duration.between(mutableRun.now, killAt);
    var halt = new Action.StopContainer(run.spec(), left.isNegative() ? Duration.ZERO : left);
    switch (run.state()) {
      case Live live -> {
        mutableRun.event(run, "Killing", "Stopping container " + run.name());
        mutableRun.actions.add(halt);
        mutableRun.put(run.in(new Halting(live, killAt, Afterwards.REST)));
      }
      case Halting(var was, var before, _) -> {
        boolean sooner = killAt.isBefore(before);
        if (sooner) {
          mutableRun.actions.add(halt);
        }
        mutableRun.put(run.in(new Halting(was, sooner ? killAt : before, Afterwards.REST)));
      }
      case Idle _, Fetching _, FetchFailed _, FetchDelayed _, Creating _, CreateFailed _, Crashed _, Done _ -> { }
    }
  }

  /** A main container that never ran gets the status of one whose result is unknown. */
  private static void settle(MutableRun mutableRun) {
    boolean initialised = mutableRun.step().run().isInitialised();
    for (var run : List.copyOf(mutableRun.containers)) {
      if (initialised && run.is(ContainerRole.MAIN) && !run.isDone()) {
        mutableRun.put((run.last().isPresent() ? run : run.ended(Termination.unknown())).in(new Done()));
      }
    }
  }

  private static void end(MutableRun mutableRun, Cause cause) {
    mutableRun.stage = new Ended(cause);
    mutableRun.actions.add(new Action.RemoveSandbox());
  }

  static void cleared(MutableRun mutableRun) {
    if (mutableRun.stage instanceof Ended(var cause, _)) {
      mutableRun.stage = new Ended(cause, true);
    }
  }
}
