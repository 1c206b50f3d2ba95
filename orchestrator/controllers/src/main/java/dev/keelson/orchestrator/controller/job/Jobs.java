package dev.keelson.orchestrator.controller.job;

import dev.keelson.orchestrator.types.batch.v1.CompletionMode;
import dev.keelson.orchestrator.types.batch.v1.Job;
import dev.keelson.orchestrator.types.batch.v1.PodReplacementPolicy;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.OptionalInt;

/** Reads a Job, for which the API server has set defaults. */
public final class Jobs {
  public static final String COMPLETE = "Complete";
  public static final String FAILED = "Failed";
  static final String SUSPENDED = "Suspended";

  /** An interim condition, like the next one. The final condition follows when all pods have terminated. */
  static final String FAILURE_TARGET = "FailureTarget";
  static final String SUCCESS_CRITERIA_MET = "SuccessCriteriaMet";

  /** Any other value of {@code spec.managedBy} means that another controller manages the job (KEP-4368). */
  private static final String THIS_CONTROLLER = "kubernetes.io/job-controller";

  private Jobs() {}

  static boolean isManagedElsewhere(Job job) {
    return !job.spec().managedBy().orElse(THIS_CONTROLLER).equals(THIS_CONTROLLER);
  }

  public static boolean isFinished(Job job) {
    return job.status().isTrue(COMPLETE) || job.status().isTrue(FAILED);
  }

  static int parallelism(Job job) {
    return job.spec().parallelism().orElse(1);
  }

  static boolean isSuspended(Job job) {
    return job.spec().suspend().orElse(false);
  }

  static boolean isIndexed(Job job) {
    return job.spec().completionMode() == CompletionMode.INDEXED;
  }

  /** Whether an index belongs to the job as it is now. */
  static boolean hasIndex(Job job, OptionalInt index) {
    return index.isPresent() && index.getAsInt() < job.spec().completions().orElse(0);
  }

  static int backoffLimit(Job job) {
    return job.spec().backoffLimit().orElse(6);
  }

  /** Whether a terminating pod is replaced only after it has terminated. */
  static boolean awaitsTermination(Job job) {
    return job.spec().podReplacementPolicy() == PodReplacementPolicy.FAILED || job.spec().hasPodFailurePolicy();
  }

  /** Whether the pod counts as failed. A terminating pod does, unless the job waits for its final phase. */
  static boolean isFailure(Job job, JobPod pod) {
    return pod.hasFailed() || (!awaitsTermination(job) && pod.object().isDeleting() && !pod.hasSucceeded());
  }

  /** Whether no controller has written its status yet. A suspension removes the start time, but leaves a condition. */
  static boolean isNew(Job job) {
    return job.status().startTime().isEmpty() && job.status().condition(SUSPENDED).isEmpty();
  }

  /** Returns the job with a start time. A suspended job gets it when it is resumed. */
  static Job withStartTime(Job job, Instant now) {
    if (isSuspended(job) || job.status().startTime().isPresent()) {
      return job;
    }
    var started = job.copy();
    started.editStatus().setStartTime(now);
    return started;
  }

  /** Returns the active deadline; empty if there is none, or while the job is suspended. */
  static Optional<Instant> deadline(Job job) {
    var seconds = job.spec().activeDeadlineSeconds();
    return isSuspended(job) || job.status().isTrue(SUSPENDED) || seconds.isEmpty()
        ? Optional.empty()
        : job.status().startTime().map(start -> start.plus(Duration.ofSeconds(seconds.getAsLong())));
  }
}
