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
import dev.keelson.agent.pod.Stage.Initialized;
import dev.keelson.agent.pod.Stage.Initializing;
import dev.keelson.agent.pod.Stage.Restarting;
import dev.keelson.agent.pod.spec.ContainerRole;

/** Restarts all containers of a pod in its sandbox: the action RestartAllContainers. Ephemeral containers stay. */
public final class RestartAll {
  /** The type of the pod's condition while its containers are being killed. */
  public static final String CONDITION = "AllContainersRestarting";

  /** The reason of a container that waits for its turn to start again. */
  public static final String WAITING = "RestartingAllContainers";

  private RestartAll() {}

  /** Begins the restart after the exit of {@code trigger}, whose crash backoff applies to the whole pod. */
  static void begin(MutableRun mutableRun, ContainerRun trigger) {
    if (!(mutableRun.stage instanceof Initializing || mutableRun.stage instanceof Initialized)) {
      mutableRun.put(trigger.withState(new Terminated()));
      return;
    }
    var delay = trigger.crashes().at(mutableRun.now);
    var until = mutableRun.now.plus(delay.delay());
    mutableRun.event(trigger, WAITING, "Container %s exited with code %d, restarting all containers"
        .formatted(trigger.name(), trigger.last().orElseThrow().exitCode()));
    if (until.isAfter(mutableRun.now)) {
      PodTermination.recordBackOff(mutableRun, trigger);
    }
    mutableRun.put(trigger.withBackoffs(delay.next(until), trigger.failures()).withState(new Idle()));
    mutableRun.stage = new Restarting(until);
  }

  static void advance(MutableRun mutableRun, Restarting restarting) {
    var affected = mutableRun.containers.stream().filter(run -> !run.hasRole(ContainerRole.EPHEMERAL)).toList();
    affected.forEach(run -> reset(mutableRun, run));
    if (affected.stream().noneMatch(PodTermination::isBusy)
        && StartupSequence.isDue(restarting.until(), mutableRun.now)) {
      mutableRun.stage = new Initializing();
    }
  }

  private static void reset(MutableRun mutableRun, ContainerRun run) {
    switch (run.state()) {
      case Running live -> {
        mutableRun.event(run, "Killing", "Stopping container " + run.name());
        kill(mutableRun, run, live);
      }
      case Terminating(var was, var killAt, _) when killAt.isAfter(mutableRun.now) -> kill(mutableRun, run, was);
      case Terminating(var was, var killAt, _) ->
          mutableRun.put(run.withState(new Terminating(was, killAt, AfterExit.STAY_TERMINATED)));
      // Its postStart hook may never end otherwise.
      case Creating(var startedAt) ->
          startedAt.ifPresent(_ -> mutableRun.actions.add(new Action.KillContainer(run.spec())));
      case Idle _, PullingImage _, ImagePullFailed _, ImagePullBackOff _, CreateFailed _, RestartBackOff _,
          Terminated _ ->
          mutableRun.put(run.withState(new Idle()));
    }
  }

  private static void kill(MutableRun mutableRun, ContainerRun run, Running live) {
    mutableRun.actions.add(new Action.KillContainer(run.spec()));
    mutableRun.put(run.withState(new Terminating(live, mutableRun.now, AfterExit.STAY_TERMINATED)));
  }
}
