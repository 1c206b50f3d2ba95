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
 * @param containers as the spec's: init containers first
 * @param startTime when the node first saw the pod
 * @param addresses of its sandbox, one of each kind of IP, the usual one first; none while there is no sandbox
 */
public record PodRun(
    RunSpec spec, Stage stage, List<ContainerRun> containers, Instant startTime, List<String> addresses) {
  public PodRun {
    containers = List.copyOf(containers);
    addresses = List.copyOf(addresses);
  }

  /** Of a pod that nothing is known of. */
  public static PodRun fresh(RunSpec spec, Instant now) {
    return new PodRun(
        spec, new Preparing(), spec.containers().stream().map(ContainerRun::of).toList(), now, List.of());
  }

  /** Whether nothing runs any more, nor will. */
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

  /** The usual one; empty while there is none. */
  public String address() {
    return addresses.isEmpty() ? "" : addresses.getFirst();
  }

  /** Whether it was given an address, and keeps it. */
  public boolean isSandboxed() {
    return !addresses.isEmpty() && !hasEnded();
  }

  /** When time alone takes the pod further; empty when only a signal can. */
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
    return Stream.concat(inits(), mains()).anyMatch(PodTermination::isBusy);
  }

  Optional<Instant> deadline() {
    return spec.activeDeadline().map(startTime::plus);
  }

  public Stream<ContainerRun> mains() {
    return containers.stream().filter(each -> each.is(ContainerRole.MAIN));
  }

  public Stream<ContainerRun> inits() {
    return containers.stream().filter(each -> each.is(ContainerRole.INIT) || each.is(ContainerRole.SIDECAR));
  }

  public Stream<ContainerRun> ephemerals() {
    return containers.stream().filter(each -> each.is(ContainerRole.EPHEMERAL));
  }

  /**
   * While all containers are being stopped: when their time is over. A runtime runs all preStop hooks from the moment
   * that this is present, also those of sidecars, which are stopped later.
   */
  public Optional<Instant> killAt() {
    return switch (stage) {
      case Stopping(_, var killAt) -> Optional.of(killAt);
      case RecreatingSandbox(var killAt) -> Optional.of(killAt);
      case Suspended(var killAt, _) -> Optional.of(killAt);
      case Preparing _, Initializing _, Initialized _, Restarting _, Ended _ -> Optional.empty();
    };
  }

  /** Why the pod ends or has ended; empty while it runs. */
  public Optional<Cause> cause() {
    return switch (stage) {
      case Stopping(var cause, _) -> Optional.of(cause);
      case Ended(var cause, _) -> Optional.of(cause);
      case Preparing _, Initializing _, Initialized _, Restarting _, RecreatingSandbox _, Suspended _ ->
          Optional.empty();
    };
  }

  /** Whether the node put an end to it before anything of it ran. */
  public boolean wasRejected() {
    return stage instanceof Ended(FailedByNode _, _) && containers.stream().noneMatch(ContainerRun::hasRun);
  }

  /** {@code status.phase}. It is final only when nothing runs (kubelet since 1.27). */
  public PodPhase phase() {
    if (stage instanceof Ended(var cause, _)) {
      boolean finished = !(cause instanceof FailedByNode) && mains().allMatch(ContainerRun::hasSucceeded)
          && !(spec.mayRestartAll() && hasOpenInitContainer());
      return finished ? PodPhase.SUCCEEDED : PodPhase.FAILED;
    }
    if (stage instanceof Initializing && spec.mayRestartAll() && hasOpenInitContainer()) {
      return PodPhase.PENDING;
    }
    boolean begun = isInitialized() && mains().allMatch(each -> each.isAlive() || each.last().isPresent());
    return begun ? PodPhase.RUNNING : PodPhase.PENDING;
  }

  private boolean hasOpenInitContainer() {
    return inits().anyMatch(each -> each.is(ContainerRole.INIT) && !each.hasSucceeded());
  }

  /** Whether its main containers may run, or did: a sidecar that is started again takes nothing back. */
  boolean isInitialized() {
    return mains().anyMatch(ContainerRun::hasRun) || inits().allMatch(each -> each.is(ContainerRole.SIDECAR)
        ? each.isStarted() || each.last().isPresent()
        : each.hasSucceeded());
  }
}
