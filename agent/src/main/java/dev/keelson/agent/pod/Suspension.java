package dev.keelson.agent.pod;

import dev.keelson.agent.pod.RunState.Idle;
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
import dev.keelson.orchestrator.types.core.v1.RestartPolicy;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;

/** Stops a pod for the shutdown of its node. It starts again after the boot, unless its restart policy is Never. */
final class Suspension {
  private Suspension() {}

  static void begin(MutableRun mutableRun, Duration graceMax) {
    var killAt = mutableRun.now.plus(Collections.min(List.of(mutableRun.spec.grace(), graceMax)));
    switch (mutableRun.stage) {
      case Preparing _, Initializing _, Initialized _, Restarting _, RecreatingSandbox _ -> {
        boolean fails = mutableRun.spec.runsOnce()
            && mutableRun.containers.stream().anyMatch(run -> run.hasRun() || PodTermination.isBusy(run));
        var interrupted = mutableRun.containers.stream()
            .filter(run -> !run.isDone() && !run.hasRole(ContainerRole.EPHEMERAL))
            .filter(run -> !run.hasRole(ContainerRole.MAIN)
                || run.spec().restartPolicy(mutableRun.spec.restartPolicy()) != RestartPolicy.NEVER)
            .map(ContainerRun::name).collect(Collectors.toSet());
        mutableRun.stage = fails ? new Stopping(FailedByNode.SHUTDOWN, killAt) : new Suspended(killAt, interrupted);
      }
      case Stopping stopping -> mutableRun.stage = stopping.atLatest(killAt, stopping.cause());
      case Suspended _, Ended _ -> { }
    }
  }

  /** Stops the containers, and resets the interrupted ones to Idle even if they exit with code 0. */
  static void advance(MutableRun mutableRun, Suspended suspended) {
    if (PodTermination.stopContainers(mutableRun, suspended.killAt())) {
      mutableRun.addresses = List.of();
    }
    mutableRun.containers.replaceAll(
        run -> run.isDone() && suspended.interrupted().contains(run.name()) ? run.withState(new Idle()) : run);
  }
}
