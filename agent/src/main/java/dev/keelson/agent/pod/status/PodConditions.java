package dev.keelson.agent.pod.status;

import dev.keelson.agent.pod.ContainerRun;
import dev.keelson.agent.pod.PodRun;
import dev.keelson.agent.pod.RestartAll;
import dev.keelson.agent.pod.Signal.PodRejected;
import dev.keelson.agent.pod.Stage.Cause.FailedByNode;
import dev.keelson.agent.pod.Stage.Ended;
import dev.keelson.agent.pod.Stage.RecreatingSandbox;
import dev.keelson.agent.pod.Stage.Restarting;
import dev.keelson.agent.pod.Stage.Suspended;
import dev.keelson.agent.pod.spec.ContainerRole;
import dev.keelson.orchestrator.pod.ReadinessGates;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodCondition;
import dev.keelson.orchestrator.types.core.v1.PodPhase;
import dev.keelson.orchestrator.types.core.v1.PodStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Computes the conditions of a pod, in kubelet's order and with its reasons. */
final class PodConditions {
  private final PodRun run;
  private final Pod pod;
  private final ConditionList list;

  /** {@code pod} has the conditions that others write, and {@code before} is the previously reported status. */
  PodConditions(PodRun run, Pod pod, PodStatus before, Instant now) {
    this.run = run;
    this.pod = pod;
    this.list = new ConditionList(new ArrayList<>(), before, now);
  }

  List<PodCondition> all() {
    add("PodReadyToStartContainers", run.isSandboxed(), "", "");
    addInitialized();
    addReady();
    addContainersReady("ContainersReady");
    add("PodScheduled", true, "", "");
    if (run.spec().mayRestartAll()) {
      addRestartingAll();
    }
    if (run.cause().orElse(null) instanceof FailedByNode(var reason, var message)
        && (reason.equals("Evicted") || reason.equals("Terminated"))) {
      add("DisruptionTarget", true, "TerminationByKubelet", message);
    } else if (run.cause().orElse(null) instanceof FailedByNode(var reason, _)
        && reason.equals(PodRejected.PREEMPTING)) {
      add("DisruptionTarget", true, "TerminationByKubelet",
          "Pod was preempted by Kubelet to accommodate a critical pod.");
    }
    return list.conditions();
  }

  private void addRestartingAll() {
    if (run.stage() instanceof Restarting) {
      add(RestartAll.CONDITION, true, "RestartAllContainersStarted", "container exited with restart policy rule");
    } else {
      add(RestartAll.CONDITION, false, run.hasEnded() ? endReason() : "", "");
    }
  }

  private String endReason() {
    return run.phase() == PodPhase.SUCCEEDED ? "PodCompleted" : "PodFailed";
  }

  private void addInitialized() {
    if (run.phase() == PodPhase.SUCCEEDED) {
      add("Initialized", true, "PodCompleted", "");
      return;
    }
    boolean before = run.mainContainers().anyMatch(ContainerRun::hasRun);
    var incomplete = names(run.initContainers().filter(_ -> !before),
        each -> each.hasRole(ContainerRole.SIDECAR) ? !each.isStarted() : !each.hasSucceeded());
    boolean done = incomplete.isEmpty();
    add("Initialized", done, done ? "" : "ContainersNotInitialized",
        done ? "" : "containers with incomplete status: [" + incomplete + "]");
  }

  private void addReady() {
    if (run.stage() instanceof Suspended) { // At once, so that Services drop the pod during its preStop hook.
      add("Ready", false, "NodeShutdown", "The node is shutting down.");
      return;
    }
    if (run.stage() instanceof RecreatingSandbox) {
      // Its address is gone, although its containers still count as running.
      add("Ready", false, "SandboxChanged", "The pod's sandbox has stopped.");
      return;
    }
    if (!run.hasEnded() && run.cause().orElse(null) instanceof FailedByNode(var reason, var message)) {
      add("Ready", false, reason, message); // Unlike a deletion, an eviction is invisible to Services until it ends.
      return;
    }
    var missing = ReadinessGates.unmet(pod).stream()
        .map(type -> "corresponding condition of pod readiness gate \"" + type + "\" "
            + (pod.status().condition(type).isEmpty() ? "does not exist." : "is not true."))
        .collect(Collectors.joining(", "));
    if (unready().isEmpty() && !missing.isEmpty() && !(run.stage() instanceof Ended)) {
      add("Ready", false, "ReadinessGatesNotReady", missing);
    } else {
      addContainersReady("Ready");
    }
  }

  private void addContainersReady(String type) {
    if (run.stage() instanceof Ended) {
      add(type, false, endReason(), "");
      return;
    }
    var unready = unready();
    boolean all = unready.isEmpty();
    add(type, all, all ? "" : "ContainersNotReady",
        all ? "" : "containers with unready status: [" + unready + "]");
  }

  /** Sidecars count, init containers do not. */
  private String unready() {
    return names(run.containers().stream().filter(each -> switch (each.spec().role()) {
      case SIDECAR, MAIN -> true;
      case INIT, EPHEMERAL -> false;
    }), each -> !each.isReady());
  }

  private static String names(Stream<ContainerRun> containers, Predicate<ContainerRun> which) {
    return containers.filter(which).map(ContainerRun::name).collect(Collectors.joining(" "));
  }

  private void add(String type, boolean satisfied, String reason, String message) {
    list.add(type, satisfied, reason, message, pod.metadata().generation());
  }
}
