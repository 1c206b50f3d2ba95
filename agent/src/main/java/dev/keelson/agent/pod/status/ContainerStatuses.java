package dev.keelson.agent.pod.status;

import dev.keelson.agent.pod.ContainerRun;
import dev.keelson.agent.pod.Instance;
import dev.keelson.agent.pod.PodRun;
import dev.keelson.agent.pod.RestartAll;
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
import dev.keelson.agent.pod.Stage.Suspended;
import dev.keelson.agent.pod.Termination;
import dev.keelson.agent.pod.spec.ContainerRole;
import dev.keelson.base.GoDuration;
import dev.keelson.orchestrator.types.core.v1.ContainerState;
import dev.keelson.orchestrator.types.core.v1.ContainerStateRunning;
import dev.keelson.orchestrator.types.core.v1.ContainerStateTerminated;
import dev.keelson.orchestrator.types.core.v1.ContainerStateWaiting;
import dev.keelson.orchestrator.types.core.v1.ContainerStatus;
import dev.keelson.orchestrator.types.core.v1.VolumeMount;
import dev.keelson.orchestrator.types.core.v1.VolumeMountStatus;
import java.time.Instant;

/** Builds an item of {@code containerStatuses} or {@code initContainerStatuses}. */
final class ContainerStatuses {
  private ContainerStatuses() {}

  static ContainerStatus of(ContainerRun run, PodRun pod) {
    var status = ContainerStatus.empty().setName(run.name()).setState(state(run, pod)).setLastState(lastState(run, pod))
        .setReady(isReady(run)).setRestartCount(run.restarts())
        .setImage(run.instance().map(Instance::image).orElse(run.spec().image()))
        .setImageID(run.instance().map(Instance::imageId).orElse(""));
    run.instance().map(Instance::id).filter(id -> !id.isEmpty()).ifPresent(status::setContainerID);
    if (!run.hasRole(ContainerRole.EPHEMERAL)) {
      status.setStarted(run.isStarted());
    }
    run.instance().flatMap(Instance::user).ifPresent(user -> user.addTo(status));
    boolean recursive = run.instance().filter(Instance::recursiveIfPossible).isPresent();
    run.spec().definition().volumeMounts().forEach(each -> status.editVolumeMounts().add(mount(each, recursive)));
    return status;
  }

  /** An init container that has succeeded counts as ready, an ephemeral one never does. */
  private static boolean isReady(ContainerRun run) {
    return switch (run.spec().role()) {
      case INIT -> run.hasSucceeded();
      case SIDECAR, MAIN -> run.isReady();
      case EPHEMERAL -> false;
    };
  }

  private static ContainerState state(ContainerRun run, PodRun pod) {
    return switch (run.state()) {
      case Running live -> running(live);
      case Terminating terminating -> running(terminating.was());
      case Terminated _ -> run.last().map(ContainerStatuses::terminated).orElseGet(ContainerState::empty);
      case RestartBackOff _ -> isInCrashLoop(run) ? crashLoopBackOff(run, pod) : ended(run, pod);
      case Idle _ when pod.stage() instanceof Suspended ->
          waiting("NodeShutdown", "The container starts when its node has booted.");
      case Idle _ when run.last().isPresent() && pod.spec().mayRestartAll() ->
          waiting(RestartAll.WAITING, "The container is removed because RestartAllContainers in place");
      case Idle _, PullingImage _, Creating _ ->
          wouldBeFinal(run, pod) ? waiting("ContainerCreating", "") : ended(run, pod);
      case ImagePullFailed failed -> waiting(failed.reason(), failed.message());
      case ImagePullBackOff delayed -> waiting("ImagePullBackOff",
          "Back-off pulling image \"" + delayed.image() + "\": ErrImagePull: " + delayed.message());
      case CreateFailed failed -> waiting(failed.reason(), failed.message());
    };
  }

  /** Shows the last termination until the container runs again. */
  private static ContainerState ended(ContainerRun run, PodRun pod) {
    return run.last().map(ContainerStatuses::terminated).orElseGet(() -> waiting(
        pod.initContainers().findAny().isPresent() ? "PodInitializing" : "ContainerCreating", ""));
  }

  /** Whether the API or the next agent could take the container for finished if its state showed its last exit. */
  private static boolean wouldBeFinal(ContainerRun run, PodRun pod) {
    return run.last().filter(end -> pod.spec().mayRestartAll()
        || (run.hasRole(ContainerRole.MAIN) && !run.spec().shouldRestart(end.exitCode(), pod.spec().restartPolicy())))
        .isPresent();
  }

  private static boolean isInCrashLoop(ContainerRun run) {
    return !run.crashes().delay().isZero();
  }

  private static ContainerState crashLoopBackOff(ContainerRun run, PodRun pod) {
    var spec = pod.spec();
    return waiting("CrashLoopBackOff", "back-off %s restarting failed container=%s pod=%s_%s(%s)".formatted(
        GoDuration.format(run.crashes().delay()), run.name(), spec.name(), spec.namespace(), spec.uid()));
  }

  /** Returns the newest termination that {@code state} does not show. */
  private static ContainerState lastState(ContainerRun run, PodRun pod) {
    boolean stateOmitsLast = switch (run.state()) {
      case Running _, Terminating _, ImagePullFailed _, ImagePullBackOff _, CreateFailed _ -> true;
      case RestartBackOff _ -> isInCrashLoop(run);
      case Idle _ -> pod.stage() instanceof Suspended || wouldBeFinal(run, pod);
      case PullingImage _, Creating _ -> wouldBeFinal(run, pod);
      case Terminated _ -> false;
    };
    return (stateOmitsLast ? run.last() : run.beforeLast())
        .map(ContainerStatuses::terminated).orElseGet(ContainerState::empty);
  }

  private static ContainerState running(Running live) {
    return ContainerState.empty().setRunning(ContainerStateRunning.empty().setStartedAt(live.startedAt()));
  }

  private static ContainerState waiting(String reason, String message) {
    return ContainerState.empty()
        .setWaiting(ContainerStateWaiting.empty().setReason(reason).setMessage(message).omitEmpty());
  }

  private static ContainerState terminated(Termination termination) {
    var terminated = ContainerStateTerminated.empty().setExitCode(termination.exitCode())
        .setReason(termination.reason())
        .setMessage(termination.message()).setStartedAt(termination.startedAt()).setFinishedAt(termination.finishedAt())
        .setContainerID(termination.id()).omitEmpty();
    if (termination.startedAt().equals(Instant.EPOCH)) {
      terminated.setNull(ContainerStateTerminated.STARTED_AT_FIELD);
    }
    if (termination.finishedAt().equals(Instant.EPOCH)) {
      terminated.setNull(ContainerStateTerminated.FINISHED_AT_FIELD);
    }
    return ContainerState.empty().setTerminated(terminated);
  }

  /** Since 1.31, kubelet reports for each read-only mount whether it is recursive. */
  private static VolumeMountStatus mount(VolumeMount requested, boolean recursiveIfPossible) {
    var mount = VolumeMountStatus.empty().setName(requested.name()).setMountPath(requested.mountPath());
    if (requested.readOnly()) {
      var mode = requested.recursiveReadOnly().orElse("");
      boolean recursive = mode.equals("Enabled") || (mode.equals("IfPossible") && recursiveIfPossible);
      mount.setReadOnly(true).setRecursiveReadOnly(recursive ? "Enabled" : "Disabled");
    }
    return mount;
  }
}
