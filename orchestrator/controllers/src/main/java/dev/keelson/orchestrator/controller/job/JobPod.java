package dev.keelson.orchestrator.controller.job;

import dev.keelson.orchestrator.controller.pods.Pods;
import dev.keelson.orchestrator.pod.PodPhases;
import dev.keelson.orchestrator.types.core.v1.ContainerStatus;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodCondition;
import dev.keelson.orchestrator.types.core.v1.PodPhase;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;

/** A pod that belongs to a job. */
record JobPod(Pod object) {
  /** Keeps a terminated pod from being deleted before it is counted. */
  static final String FINALIZER = "batch.kubernetes.io/job-tracking";

  static final String INDEX = "batch.kubernetes.io/job-completion-index";
  static final String INDEX_FAILURES = "batch.kubernetes.io/job-index-failure-count";
  static final String IGNORED_FAILURES = "batch.kubernetes.io/job-index-ignored-failure-count";

  String uid() {
    return object.uid();
  }

  /** Returns the resourceVersion as a number, which may be compared (KEP-5504). */
  long version() {
    return Long.parseLong(object.metadata().resourceVersion());
  }

  String name() {
    return object.name();
  }

  boolean isTracked() {
    return object.metadata().finalizers().contains(FINALIZER);
  }

  boolean isActive() {
    return Pods.isActive(object);
  }

  boolean isReady() {
    return Pods.isReady(object);
  }

  boolean hasSucceeded() {
    return object.status().phase() == PodPhase.SUCCEEDED;
  }

  boolean hasFailed() {
    return object.status().phase() == PodPhase.FAILED;
  }

  /** Whether the pod is being deleted and its containers may still run. */
  boolean isTerminating() {
    return object.isDeleting() && !PodPhases.isTerminal(object);
  }

  /** Returns the completion index; empty if it is missing or malformed. */
  OptionalInt index() {
    return number(INDEX);
  }

  /** Returns the counted failures of this index before this pod. */
  int earlierFailures() {
    return number(INDEX_FAILURES).orElse(0);
  }

  int earlierIgnoredFailures() {
    return number(IGNORED_FAILURES).orElse(0);
  }

  private OptionalInt number(String annotation) {
    var text = object.annotation(annotation);
    try {
      int number = Integer.parseInt(text);
      return number < 0 ? OptionalInt.empty() : OptionalInt.of(number);
    } catch (NumberFormatException malformed) {
      return OptionalInt.empty();
    }
  }

  /** Returns the container restarts of a pending or running pod; otherwise 0. */
  int restarts() {
    var phase = object.status().phase();
    if (phase != PodPhase.RUNNING && phase != PodPhase.PENDING) {
      return 0;
    }
    var status = object.status();
    return restarts(status.initContainerStatuses()) + restarts(status.containerStatuses());
  }

  private static int restarts(List<ContainerStatus> containers) {
    return containers.stream().mapToInt(ContainerStatus::restartCount).sum();
  }

  /** Returns when the last container exited, or the best approximation in the pod's status or metadata. */
  Instant endedAt() {
    return lastContainerEnd()
        .or(this::notReadySince)
        .or(this::deletedAt)
        .or(() -> object.metadata().creationTimestamp())
        .orElse(Instant.EPOCH);
  }

  private Optional<Instant> lastContainerEnd() {
    var latest = Optional.<Instant>empty();
    for (var container : object.status().containerStatuses()) {
      var ended = container.state().terminated().finishedAt();
      if (ended.isEmpty()) {
        return Optional.empty();
      }
      latest = latest.filter(known -> known.isAfter(ended.get())).or(() -> ended);
    }
    return latest;
  }

  private Optional<Instant> notReadySince() {
    return object.status().condition("Ready")
        .filter(PodCondition::isFalse)
        .flatMap(PodCondition::lastTransitionTime);
  }

  private Optional<Instant> deletedAt() {
    var metadata = object.metadata();
    return metadata.deletionTimestamp()
        .map(end -> end.minusSeconds(metadata.deletionGracePeriodSeconds().orElse(0)));
  }
}
