package dev.keelson.orchestrator.workload;

import dev.keelson.orchestrator.types.core.v1.ContainerStateTerminated;
import dev.keelson.orchestrator.types.core.v1.ContainerStatus;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodCondition;
import dev.keelson.orchestrator.types.core.v1.PodStatus;
import java.time.Duration;
import java.util.Comparator;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds out why a pod is not ready. */
final class PodSymptoms {
  /** Pulling an image, passing a first probe and stopping may each take this long. */
  private static final Duration GRACE = Duration.ofMinutes(2);
  /** A container that keeps crashing is Ready for a moment after each restart. */
  private static final Duration STABLE_AFTER = Duration.ofMinutes(1);
  private static final int CRASH_LOOP_RESTARTS = 2;
  private static final String CRASH_LOOP = "CrashLoopBackOff";
  private static final Set<String> STARTING = Set.of("", "ContainerCreating", "PodInitializing");

  private PodSymptoms() {}

  static Optional<Symptom> of(Pod pod) {
    var status = pod.status();
    var created = pod.metadata().creationTimestampText();
    if (pod.isDeleting()) {
      return Optional.of(Symptom.failing("Terminating", "Its node or a finalizer has not finished the deletion.")
          .failingAfter(pod.metadata().deletionTimestampText(), GRACE));
    }
    return switch (status.phase()) {
      case SUCCEEDED -> Optional.empty();
      // A controller replaces its failed pods, or fails itself.
      case FAILED -> pod.metadata().ownerReferences().isEmpty() ? Optional.of(failed(pod)) : Optional.empty();
      case RUNNING -> ofContainers(status)
          .or(() -> status.condition("Ready").filter(PodCondition::isFalse).map(PodSymptoms::notReady))
          .or(() -> containers(status).flatMap(each -> justRestarted(each).stream()).findFirst());
      default -> status.condition("PodScheduled").filter(PodCondition::isFalse).map(PodSymptoms::unscheduled)
          .or(() -> ofContainers(status))
          .or(() -> Optional.of(Symptom.failing("Pending", pod.spec().nodeName().isEmpty()
              ? "No scheduler has assigned it to a node." : "Its containers have not started.")
              .failingAfter(created, GRACE)));
    };
  }

  private static Symptom notReady(PodCondition condition) {
    return Symptom.failing("NotReady", condition.message())
        .failingAfter(condition.lastTransitionTimeText(), GRACE);
  }

  private static Symptom unscheduled(PodCondition condition) {
    var reason = condition.hasReason() ? condition.reason() : "Unschedulable";
    // The part about preemption repeats the count of nodes, and hides the cause.
    var message = condition.message().replaceFirst("(?s) preemption: .*", "");
    return reason.equals("SchedulingGated") ? Symptom.progressing(reason, message) : Symptom.failing(reason, message);
  }

  private static Symptom failed(Pod pod) {
    var status = pod.status();
    return containers(status).filter(each -> each.state().terminated().exitCode() != 0).findFirst()
        .filter(_ -> !status.hasReason())
        .map(each -> Symptom.failing("Failed", exitMessage(each, each.state().terminated()))
            .expiringAfter(each.state().terminated().finishedAtText(), Symptom.FAILURE_RETENTION))
        .orElseGet(() -> Symptom.failed(status.reason(), status.message()).expiringAfter(
            status.hasConditions() ? lastTransition(status) : pod.metadata().creationTimestampText(),
            Symptom.FAILURE_RETENTION));
  }

  private static String lastTransition(PodStatus status) {
    return status.conditions().stream().map(PodCondition::lastTransitionTimeText)
        .max(Comparator.naturalOrder()).orElse(status.startTimeText());
  }

  private static Stream<ContainerStatus> containers(PodStatus status) {
    return Stream.concat(status.initContainerStatuses().stream(), status.containerStatuses().stream());
  }

  private static Optional<Symptom> ofContainers(PodStatus status) {
    return containers(status).flatMap(each -> ofContainer(each).stream()).findFirst();
  }

  private static Optional<Symptom> ofContainer(ContainerStatus container) {
    var state = container.state();
    var last = container.lastState().terminated();
    var waiting = state.waiting().reason();
    if (waiting.equals(CRASH_LOOP) && last.isPresent()) {
      return Optional.of(Symptom.failing(CRASH_LOOP, exitMessage(container, last)));
    }
    if (!STARTING.contains(waiting)) {
      return Optional.of(Symptom.failing(waiting, state.waiting().message()));
    }
    return keepsCrashing(container, state.terminated());
  }

  private static Optional<Symptom> justRestarted(ContainerStatus container) {
    return keepsCrashing(container, container.lastState().terminated())
        .map(symptom -> symptom.expiringAfter(container.state().running().startedAtText(), STABLE_AFTER));
  }

  private static Optional<Symptom> keepsCrashing(ContainerStatus container, ContainerStateTerminated terminated) {
    return container.restartCount() >= CRASH_LOOP_RESTARTS && terminated.exitCode() != 0
        ? Optional.of(Symptom.failing(CRASH_LOOP, exitMessage(container, terminated))) : Optional.empty();
  }

  private static String exitMessage(ContainerStatus container, ContainerStateTerminated terminated) {
    int restarts = container.restartCount();
    return "Container " + container.name()
        + (terminated.reason().equals("OOMKilled")
            ? " ran out of memory" : " exited with code " + terminated.exitCode())
        + (restarts == 0 ? "." : "; it has restarted " + (restarts == 1 ? "once." : restarts + " times."));
  }
}
