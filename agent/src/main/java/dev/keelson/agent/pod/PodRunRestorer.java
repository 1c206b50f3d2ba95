package dev.keelson.agent.pod;

import dev.keelson.agent.pod.RunState.Idle;
import dev.keelson.agent.pod.RunState.Running;
import dev.keelson.agent.pod.RunState.Terminated;
import dev.keelson.agent.pod.Stage.Cause.FailedByNode;
import dev.keelson.agent.pod.Stage.Cause.Finished;
import dev.keelson.agent.pod.Stage.Ended;
import dev.keelson.agent.pod.Stage.Initialized;
import dev.keelson.agent.pod.Stage.Initializing;
import dev.keelson.agent.pod.Stage.Preparing;
import dev.keelson.agent.pod.Stage.Restarting;
import dev.keelson.agent.pod.spec.ContainerRole;
import dev.keelson.agent.pod.spec.ContainerSpec;
import dev.keelson.agent.pod.spec.RunSpec;
import dev.keelson.orchestrator.pod.Containers;
import dev.keelson.orchestrator.types.core.v1.ContainerState;
import dev.keelson.orchestrator.types.core.v1.ContainerStatus;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodIP;
import dev.keelson.orchestrator.types.core.v1.PodPhase;
import dev.keelson.orchestrator.types.core.v1.PodStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Restores the state of a pod from its status in the API, after a restart of the agent, while the containers keep
 * running.
 *
 * <p>Containers that were starting are started again. Restart delays are forgotten, as in a restarted kubelet.
 */
public final class PodRunRestorer {
  private final RunSpec spec;
  private final PodStatus status;

  private PodRunRestorer(Pod pod) {
    this.spec = RunSpec.of(pod);
    this.status = pod.status();
  }

  /** Returns the restored state, or empty if no agent has started the pod yet. */
  public static Optional<PodRun> of(Pod pod) {
    return pod.status().hasStartTime() ? Optional.of(new PodRunRestorer(pod).run()) : Optional.empty();
  }

  private PodRun run() {
    var containers = new ArrayList<ContainerRun>();
    spec.containers().forEach(each -> containers.add(container(each)));
    var addresses = status.podIPs().stream().map(PodIP::ip).toList();
    var stage = stage(addresses, containers);
    if (stage instanceof Preparing) {
      containers.replaceAll(each -> SandboxRecreation.reset(each, false, spec.restartPolicy()));
    }
    return new PodRun(spec, stage, containers, status.startTime().orElseThrow(), addresses);
  }

  private Stage stage(List<String> addresses, List<ContainerRun> containers) {
    var phase = status.phase();
    if (phase == PodPhase.FAILED || phase == PodPhase.SUCCEEDED) {
      var reason = status.reason();
      return new Ended(reason.isEmpty() ? new Finished() : new FailedByNode(reason, status.message()));
    }
    if (addresses.isEmpty()) {
      return new Preparing();
    }
    if (status.isTrue(RestartAll.CONDITION)) {
      return new Restarting(Instant.EPOCH);
    }
    boolean mainHasRun = containers.stream().anyMatch(
        each -> each.hasRole(ContainerRole.MAIN) && (each.isAlive() || each.last().isPresent())
        && !awaitsRestart(each));
    return mainHasRun ? new Initialized() : new Initializing();
  }

  /** Whether the container waits in a restart of all containers, in which the init containers must run again. */
  private boolean awaitsRestart(ContainerRun main) {
    return status.containerStatuses().find(main.name())
        .filter(each -> each.state().waiting().reason().equals(RestartAll.WAITING)).isPresent();
  }

  private ContainerRun container(ContainerSpec containerSpec) {
    var reported = Containers.findStatus(status, containerSpec.name());
    return reported.map(each -> container(containerSpec, each)).orElseGet(() -> ContainerRun.of(containerSpec));
  }

  private ContainerRun container(ContainerSpec containerSpec, ContainerStatus reported) {
    var ended = terminated(reported.state());
    var earlier = terminated(reported.lastState());
    var id = reported.containerID();
    boolean recursive = reported.volumeMounts().stream()
        .anyMatch(mount -> mount.recursiveReadOnly().orElse("").equals("Enabled"));
    var instance = Optional
        .of(new Instance(id, reported.image(), reported.imageID(), recursive,
            ContainerUser.in(reported)))
        .filter(_ -> !id.isEmpty());
    return new ContainerRun(containerSpec, state(containerSpec, reported, ended), reported.restartCount(), instance,
        ended.or(() -> earlier), ended.flatMap(_ -> earlier), RetryDelay.NONE, RetryDelay.NONE);
  }

  private RunState state(ContainerSpec containerSpec, ContainerStatus reported, Optional<Termination> ended) {
    var running = reported.state().running();
    if (running.isPresent()) {
      // A container that had not started yet was not ready either; without a probe, nothing would set it to ready
      // later.
      boolean ready = reported.ready() || !containerSpec.definition().hasReadinessProbe();
      return new Running(running.startedAt().orElse(Instant.EPOCH), reported.started().orElse(true), ready);
    }
    boolean stays = ended.isPresent()
        && !containerSpec.shouldRestart(ended.get().exitCode(), spec.restartPolicy());
    return stays ? new Terminated() : new Idle();
  }

  private static Optional<Termination> terminated(ContainerState state) {
    return state.terminated().toOptional()
        .map(terminated -> new Termination(terminated.exitCode(), terminated.reason(), terminated.message(),
        terminated.startedAt().orElse(Instant.EPOCH), terminated.finishedAt().orElse(Instant.EPOCH),
        terminated.containerID()));
  }
}
