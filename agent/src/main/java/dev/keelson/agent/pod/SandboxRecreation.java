package dev.keelson.agent.pod;

import dev.keelson.agent.pod.RunState.Idle;
import dev.keelson.agent.pod.Stage.Cause.Finished;
import dev.keelson.agent.pod.Stage.Initialized;
import dev.keelson.agent.pod.Stage.Initializing;
import dev.keelson.agent.pod.Stage.Preparing;
import dev.keelson.agent.pod.Stage.RecreatingSandbox;
import dev.keelson.agent.pod.Stage.Restarting;
import dev.keelson.agent.pod.Stage.Stopping;
import dev.keelson.agent.pod.spec.RestartAction;
import dev.keelson.orchestrator.types.core.v1.RestartPolicy;
import java.util.List;

/** Restarts a pod that has lost its sandbox: stops its containers, then begins with the first init container. */
final class SandboxRecreation {
  private SandboxRecreation() {}

  static void begin(MutableRun mutableRun) {
    if (mutableRun.stage instanceof Initializing || mutableRun.stage instanceof Initialized
        || mutableRun.stage instanceof Restarting) {
      mutableRun.actions.add(new Action.RecordEvent(
          false, "SandboxChanged", "Pod sandbox changed, it will be killed and re-created.", ""));
      mutableRun.stage = new RecreatingSandbox(mutableRun.now.plus(mutableRun.spec.grace()));
    }
  }

  static void advance(MutableRun mutableRun, RecreatingSandbox recreating) {
    if (!PodTermination.stopContainers(mutableRun, recreating.killAt())) {
      return;
    }
    var rules = mutableRun.containers.stream()
        .flatMap(run -> run.last().flatMap(end -> run.spec().rule(end.exitCode())).stream()).toList();
    if (mutableRun.spec.runsOnce() && rules.isEmpty()
        && mutableRun.containers.stream().anyMatch(ContainerRun::hasRun)) {
      mutableRun.stage = new Stopping(new Finished(), recreating.killAt());
      return;
    }
    boolean all = rules.contains(RestartAction.RESTART_ALL_CONTAINERS);
    mutableRun.containers.replaceAll(run -> reset(run, all, mutableRun.spec.restartPolicy()));
    mutableRun.addresses = List.of();
    mutableRun.stage = new Preparing();
    mutableRun.actions.add(new Action.CreateSandbox());
  }

  /**
   * Resets a container for a new sandbox. Containers that have completed are not run again, except init containers,
   * because their results may be lost.
   *
   * @param all whether a rule restarts all containers, even completed ones
   */
  static ContainerRun reset(ContainerRun run, boolean all, RestartPolicy policy) {
    boolean kept = switch (run.spec().role()) {
      case INIT, SIDECAR -> false;
      case MAIN -> !all && run.isDone()
          && !run.spec().shouldRestart(run.last().map(Termination::exitCode).orElse(0), policy);
      case EPHEMERAL -> run.isDone();
    };
    return kept ? run : run.withState(new Idle());
  }
}
