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
import dev.keelson.agent.pod.Stage.Initialising;
import dev.keelson.agent.pod.Stage.Restarting;
import dev.keelson.agent.pod.Stage.Working;
import dev.keelson.agent.pod.spec.ContainerRole;

/** Restarts all containers of a pod in its sandbox: the action RestartAllContainers. Ephemeral containers stay. */
public final class RestartAll {
  /** The type of the pod's condition while its containers are being killed. */
  public static final String CONDITION = "AllContainersRestarting";

  /** The reason of a container that waits for its turn to start again. */
  public static final String WAITING = "RestartingAllContainers";

  private RestartAll() {}

  /** After the exit of {@code trigger}, whose crash delay applies to the whole pod. */
  static void begin(MutableRun mutableRun, ContainerRun trigger) {
    if (!(mutableRun.stage instanceof Initialising || mutableRun.stage instanceof Working)) {
      mutableRun.put(trigger.in(new Done()));
      return;
    }
    var delay = trigger.crashes().at(mutableRun.now);
    var until = mutableRun.now.plus(delay.delay());
    mutableRun.event(trigger, WAITING, "Container %s exited with code %d, restarting all containers"
        .formatted(trigger.name(), trigger.last().orElseThrow().exitCode()));
    if (until.isAfter(mutableRun.now)) {
      Ending.recordBackOff(mutableRun, trigger);
    }
    mutableRun.put(trigger.delayed(delay.next(until), trigger.failures()).in(new Idle()));
    mutableRun.stage = new Restarting(until);
  }

  static void go(MutableRun mutableRun, Restarting restarting) {
    var affected = mutableRun.containers.stream().filter(run -> !run.is(ContainerRole.EPHEMERAL)).toList();
    affected.forEach(run -> reset(mutableRun, run));
    if (affected.stream().noneMatch(Ending::isBusy) && Progress.isDue(restarting.until(), mutableRun.now)) {
      mutableRun.stage = new Initialising();
    }
  }

  private static void reset(MutableRun mutableRun, ContainerRun run) {
    switch (run.state()) {
      case Live live -> {
        mutableRun.event(run, "Killing", "Stopping container " + run.name());
        kill(mutableRun, run, live);
      }
      case Halting(var was, var killAt, _) when killAt.isAfter(mutableRun.now) -> kill(mutableRun, run, was);
      case Halting(var was, var killAt, _) -> mutableRun.put(run.in(new Halting(was, killAt, Afterwards.REST)));
      // Its postStart hook may never end otherwise.
      case Creating(var startedAt) ->
          startedAt.ifPresent(_ -> mutableRun.actions.add(new Action.KillContainer(run.spec())));
      case Idle _, Fetching _, FetchFailed _, FetchDelayed _, CreateFailed _, Crashed _, Done _ ->
          mutableRun.put(run.in(new Idle()));
    }
  }

  private static void kill(MutableRun mutableRun, ContainerRun run, Live live) {
    mutableRun.actions.add(new Action.KillContainer(run.spec()));
    mutableRun.put(run.in(new Halting(live, mutableRun.now, Afterwards.REST)));
  }
}
