package dev.keelson.agent.pod;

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
import dev.keelson.agent.pod.spec.RunSpec;
import dev.keelson.orchestrator.types.core.v1.PodPhase;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The state of a pod.
 *
 * @param containers in the order of the spec, init containers first
 * @param startTime when the node first saw the pod
 * @param addresses the sandbox's addresses, one per IP family, the primary first; empty while there is no sandbox
 */
public record PodRun(
    RunSpec spec, Stage stage, List<ContainerRun> containers, Instant startTime, List<String> addresses) {
  public PodRun {
    containers = List.copyOf(containers);
    addresses = List.copyOf(addresses);
  }

  public static PodRun fresh(RunSpec spec, Instant now) {
    return new PodRun(
        spec, new Preparing(), spec.containers().stream().map(ContainerRun::of).toList(), now, List.of());
  }

  /** Whether the pod has terminated for good. */
  public boolean hasEnded() {
    return stage instanceof Ended;
  }

  /** Whether a container runs, or is being started. */
  public boolean hasProcesses() {
    return containers.stream().anyMatch(PodTermination::isBusy);
  }

  /** Whether a shutdown or a deletion has stopped all its processes. This agent starts none for it any more. */
  public boolean isStopped() {
    return (stage instanceof Suspended || (hasEnded() && spec.deleting())) && !hasProcesses();
  }

  /** Whether the API may delete the pod's object. Its address, name and volumes can be reused from then on. */
  public boolean isRemovable() {
    return stage instanceof Ended(_, boolean cleared) && cleared && spec.deleting();
  }

  /** Returns the primary address, or an empty string. */
  public String address() {
    return addresses.isEmpty() ? "" : addresses.getFirst();
  }

  /** Whether the pod currently holds an address. */
  public boolean isSandboxed() {
    return !addresses.isEmpty() && !hasEnded();
  }

  /** Returns when the next timer expires, or empty if only a signal can advance the pod. */
  public Optional<Instant> wakeAt() {
    return switch (stage) {
      case Preparing _, Initializing _, Initialized _ -> Stream.concat(
          deadline().stream(), containers.stream().flatMap(each -> each.wakeAt().stream())).min(Instant::compareTo);
      case Restarting(var until) -> isKilling() ? deadline()
          : Stream.concat(deadline().stream(), Stream.of(until)).min(Instant::compareTo);
      case RecreatingSandbox _, Suspended _, Stopping _, Ended _ -> Optional.empty();
    };
  }

  private boolean isKilling() {
    return Stream.concat(initContainers(), mainContainers()).anyMatch(PodTermination::isBusy);
  }

  Optional<Instant> deadline() {
    return spec.activeDeadline().map(startTime::plus);
  }

  public Stream<ContainerRun> mainContainers() {
    return containers.stream().filter(each -> each.hasRole(ContainerRole.MAIN));
  }

  public Stream<ContainerRun> initContainers() {
    return containers.stream().filter(each -> each.hasRole(ContainerRole.INIT) || each.hasRole(ContainerRole.SIDECAR));
  }

  public Stream<ContainerRun> ephemeralContainers() {
    return containers.stream().filter(each -> each.hasRole(ContainerRole.EPHEMERAL));
  }

  /**
   * Returns the end of the grace period while all containers are being stopped. As soon as it is present, a runtime
   * runs all preStop hooks, including those of sidecars, which are stopped later.
   */
  public Optional<Instant> killAt() {
    return switch (stage) {
      case Stopping(_, var killAt) -> Optional.of(killAt);
      case RecreatingSandbox(var killAt) -> Optional.of(killAt);
      case Suspended(var killAt, _) -> Optional.of(killAt);
      case Preparing _, Initializing _, Initialized _, Restarting _, Ended _ -> Optional.empty();
    };
  }

  /** Returns why the pod is terminating or has terminated; empty while it runs. */
  public Optional<Cause> cause() {
    return switch (stage) {
      case Stopping(var cause, _) -> Optional.of(cause);
      case Ended(var cause, _) -> Optional.of(cause);
      case Preparing _, Initializing _, Initialized _, Restarting _, RecreatingSandbox _, Suspended _ ->
          Optional.empty();
    };
  }

  /** Whether the node failed the pod before any container ran. */
  public boolean wasRejected() {
    return stage instanceof Ended(FailedByNode _, _) && containers.stream().noneMatch(ContainerRun::hasRun);
  }

  /** Returns {@code status.phase}, which is terminal only when nothing runs, as in kubelet since 1.27. */
  public PodPhase phase() {
    if (stage instanceof Ended(var cause, _)) {
      boolean finished = !(cause instanceof FailedByNode) && mainContainers().allMatch(ContainerRun::hasSucceeded)
          && !(spec.mayRestartAll() && hasUnfinishedInit());
      return finished ? PodPhase.SUCCEEDED : PodPhase.FAILED;
    }
    if (stage instanceof Initializing && spec.mayRestartAll() && hasUnfinishedInit()) {
      return PodPhase.PENDING;
    }
    boolean begun = isInitialized() && mainContainers().allMatch(each -> each.isAlive() || each.last().isPresent());
    return begun ? PodPhase.RUNNING : PodPhase.PENDING;
  }

  private boolean hasUnfinishedInit() {
    return initContainers().anyMatch(each -> each.hasRole(ContainerRole.INIT) && !each.hasSucceeded());
  }

  /** Whether the main containers may run or have run. The restart of a sidecar does not reset this. */
  boolean isInitialized() {
    return mainContainers().anyMatch(ContainerRun::hasRun)
        || initContainers().allMatch(each -> each.hasRole(ContainerRole.SIDECAR)
        ? each.isStarted() || each.last().isPresent()
        : each.hasSucceeded());
  }
}
