package dev.keelson.orchestrator.table;

import dev.keelson.orchestrator.pod.Containers;
import dev.keelson.orchestrator.pod.PodPhases;
import dev.keelson.orchestrator.types.core.v1.ContainerStateTerminated;
import dev.keelson.orchestrator.types.core.v1.ContainerStatus;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.time.Instant;
import java.util.HashSet;
import java.util.Set;

/** Computes the status, readiness and restarts of a pod for its row (Kubernetes' printPod). Immutable once built. */
final class PodState {
  private final Pod pod;
  private final Set<String> sidecars = new HashSet<>();
  private String reason;
  private long readyCount;
  private long total;
  private long restarts;
  private long sidecarRestarts;
  private String lastRestart = "";
  private String lastSidecarRestart = "";

  private PodState(Pod pod) {
    this.pod = pod;
    reason = Cells.or(pod.status().reason(), pod.status().phaseText());
  }

  static PodState of(Pod pod) {
    var state = new PodState(pod);
    state.compute();
    return state;
  }

  private void compute() {
    for (var condition : pod.status().conditions()) {
      if (condition.type().equals("PodScheduled") && condition.reason().equals("SchedulingGated")) {
        reason = "SchedulingGated";
      }
    }
    total = pod.spec().containers().size();
    for (var container : pod.spec().initContainers()) {
      if (Containers.isSidecar(container)) {
        sidecars.add(container.name());
        total++;
      }
    }
    var initializing = processInitContainers();
    if (!initializing || pod.status().isTrue("Initialized")) {
      processContainers();
    }
    if (pod.isDeleting()) {
      setDeletionReason();
    }
  }

  /** Processes the init containers, and returns whether one of them is still pending. */
  private boolean processInitContainers() {
    var position = 0;
    for (var status : pod.status().initContainerStatuses()) {
      addRestarts(status);
      var sidecar = sidecars.contains(status.name());
      if (sidecar) {
        sidecarRestarts += status.restartCount();
        lastSidecarRestart = later(lastSidecarRestart, status);
      }
      var done = status.state().terminated();
      if (done.hasExitCode() && done.exitCode() == 0) {
        position++;
        continue;
      }
      if (sidecar && status.started().orElse(false)) {
        readyCount += status.ready() ? 1 : 0;
        position++;
        continue;
      }
      reason = "Init:" + initReason(status, position);
      return true;
    }
    return false;
  }

  private String initReason(ContainerStatus status, int position) {
    var waiting = status.state().waiting().reason();
    if (status.state().terminated().isPresent()) {
      return terminationReason(status.state().terminated());
    }
    return !waiting.isEmpty() && !waiting.equals("PodInitializing")
        ? waiting
        : position + "/" + pod.spec().initContainers().size();
  }

  private static String terminationReason(ContainerStateTerminated terminated) {
    var reported = terminated.reason();
    if (!reported.isEmpty()) {
      return reported;
    }
    var signal = terminated.signal();
    return signal != 0 ? "Signal:" + signal : "ExitCode:" + terminated.exitCode();
  }

  private void processContainers() {
    restarts = sidecarRestarts;
    lastRestart = lastSidecarRestart;
    var running = false;
    var statuses = pod.status().containerStatuses();
    for (var i = statuses.size() - 1; i >= 0; i--) {
      var status = statuses.get(i);
      addRestarts(status);
      var waiting = status.state().waiting().reason();
      if (!waiting.isEmpty()) {
        reason = waiting;
      } else if (status.state().terminated().isPresent()) {
        reason = terminationReason(status.state().terminated());
      } else if (status.ready() && status.state().running().isPresent()) {
        running = true;
        readyCount++;
      }
    }
    if (reason.equals("Completed") && running) {
      reason = pod.status().isTrue("Ready") ? "Running" : "NotReady";
    }
  }

  private void setDeletionReason() {
    if (pod.status().reason().equals("NodeLost")) {
      reason = "Unknown";
    } else if (!PodPhases.isTerminal(pod)) {
      reason = "Terminating";
    }
  }

  private void addRestarts(ContainerStatus status) {
    restarts += status.restartCount();
    lastRestart = later(lastRestart, status);
  }

  /** All timestamps have the same format, so they can be compared as strings. */
  private static String later(String time, ContainerStatus status) {
    var finished = status.lastState().terminated().finishedAtText();
    return finished.compareTo(time) > 0 ? finished : time;
  }

  String reason() {
    return reason;
  }

  String ready() {
    return readyCount + "/" + total;
  }

  String restarts(Instant now) {
    return restarts == 0 || lastRestart.isEmpty() ? Long.toString(restarts)
        : restarts + " (" + Cells.age(lastRestart, now) + " ago)";
  }
}
