package dev.keelson.orchestrator.controller.job;

import dev.keelson.orchestrator.types.batch.v1.Job;
import dev.keelson.orchestrator.types.batch.v1.JobCondition;
import dev.keelson.orchestrator.types.batch.v1.PodFailurePolicyAction;
import dev.keelson.orchestrator.types.core.v1.RestartPolicy;
import java.util.Optional;

/**
 * The result of a finished job. An interim condition records it first, then the pods are stopped, and then the final
 * condition is written (KEP-3939, KEP-4368).
 */
record JobResult(boolean isFailure, String reason, String message) {
  String interimConditionType() {
    return isFailure ? Jobs.FAILURE_TARGET : Jobs.SUCCESS_CRITERIA_MET;
  }

  String finalConditionType() {
    return isFailure ? Jobs.FAILED : Jobs.COMPLETE;
  }

  static JobResult completed() {
    return new JobResult(false, "CompletionsReached", "Reached expected number of succeeded pods");
  }

  private static JobResult failed(String reason, String message) {
    return new JobResult(true, reason, message);
  }

  /** Decides whether the job ends now, before any pods are managed. An interim condition is irrevocable. */
  static Optional<JobResult> of(JobSnapshot observed, Tally tally) {
    return fromInterimCondition(observed.job())
        .or(() -> byFailurePolicy(observed))
        .or(() -> byLimit(observed, tally))
        .or(() -> byIndex(observed.job(), tally))
        .or(() -> bySuccessPolicy(observed.job(), tally));
  }

  private static Optional<JobResult> fromInterimCondition(Job job) {
    return job.status().condition(Jobs.FAILURE_TARGET).filter(JobCondition::isTrue).map(it -> read(true, it))
        .or(() -> job.status().condition(Jobs.SUCCESS_CRITERIA_MET).filter(JobCondition::isTrue)
            .map(it -> read(false, it)));
  }

  private static JobResult read(boolean isFailure, JobCondition condition) {
    return new JobResult(isFailure, condition.reason(), condition.message());
  }

  private static Optional<JobResult> byFailurePolicy(JobSnapshot observed) {
    var policy = FailurePolicy.of(observed.job());
    return observed.pods().stream()
        .filter(pod -> Jobs.isFailure(observed.job(), pod))
        .flatMap(pod -> policy.match(pod.object()).stream())
        .filter(match -> match.action() == PodFailurePolicyAction.FAIL_JOB)
        .findFirst()
        .map(match -> failed("PodFailurePolicy", match.message()));
  }

  private static Optional<JobResult> byLimit(JobSnapshot observed, Tally tally) {
    var job = observed.job();
    if (tally.failed() > Jobs.backoffLimit(job) || restartedTooOften(observed)) {
      return Optional.of(failed("BackoffLimitExceeded", "Job has reached the specified backoff limit"));
    }
    return Jobs.deadline(job)
        .filter(deadline -> !deadline.isAfter(observed.now()))
        .map(_ -> failed("DeadlineExceeded", "Job was active longer than specified deadline"));
  }

  /** Whether container restarts reach the backoff limit. They count only with restartPolicy OnFailure. */
  private static boolean restartedTooOften(JobSnapshot observed) {
    if (observed.job().spec().template().spec().restartPolicy() != RestartPolicy.ON_FAILURE) {
      return false;
    }
    int restarts = observed.pods().stream().mapToInt(JobPod::restarts).sum();
    return restarts >= Math.max(Jobs.backoffLimit(observed.job()), 1);
  }

  private static Optional<JobResult> byIndex(Job job, Tally tally) {
    int failed = tally.indexes().failed().map(IndexSet::total).orElse(0);
    if (failed == 0) {
      return Optional.empty();
    }
    if (failed > job.spec().maxFailedIndexes().orElse(Integer.MAX_VALUE)) {
      return Optional.of(failed(
          "MaxFailedIndexesExceeded", "Job has exceeded the specified maximal number of failed indexes"));
    }
    return failed + tally.indexes().succeeded().total() >= job.spec().completions().orElse(0)
        ? Optional.of(failed("FailedIndexes", "Job has failed indexes"))
        : Optional.empty();
  }

  private static Optional<JobResult> bySuccessPolicy(Job job, Tally tally) {
    return SuccessRules.firstMet(job, tally.indexes().succeeded())
        .map(message -> new JobResult(false, "SuccessPolicy", message));
  }
}
