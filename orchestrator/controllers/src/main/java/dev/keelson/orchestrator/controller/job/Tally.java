package dev.keelson.orchestrator.controller.job;

import dev.keelson.orchestrator.types.batch.v1.Job;
import java.util.HashSet;
import java.util.List;
import java.util.function.Predicate;

/**
 * The number of a job's pods in each state.
 *
 * @param terminating the pods that are being deleted but have not terminated
 * @param succeeded all pods that ever succeeded, counted or not; for an indexed job, the succeeded indexes
 * @param failed all pods that ever failed, except those that the failure policy ignores
 * @param backoff the backoff, including newly terminated pods
 */
record Tally(
    List<JobPod> active, int terminating, int succeeded, int failed, IndexTally indexes, JobBackoff backoff) {
  static Tally of(JobSnapshot observed) {
    var job = observed.job();
    var uncounted = observed.uncounted();
    var active = observed.pods().stream().filter(JobPod::isActive).toList();
    var newlySucceeded = newlyTerminated(observed, uncounted.succeeded(), JobPod::hasSucceeded);
    var newlyFailed = newlyTerminated(observed, uncounted.failed(), pod -> Jobs.isFailure(job, pod));
    var policy = FailurePolicy.of(job);
    int failures = (int) newlyFailed.stream().filter(pod -> policy.counts(pod.object())).count();
    var indexes = Jobs.isIndexed(job) ? IndexTally.of(observed, active) : IndexTally.NONE;
    int counted = job.status().succeeded() + uncounted.succeeded().size() + newlySucceeded.size();
    return new Tally(active, (int) observed.pods().stream().filter(JobPod::isTerminating).count(),
        Jobs.isIndexed(job) ? indexes.succeeded().total() : counted,
        job.status().failed() + uncounted.failed().size() + failures,
        indexes, observed.backoff().after(newlySucceeded, newlyFailed));
  }

  int ready() {
    return (int) active.stream().filter(JobPod::isReady).count();
  }

  /** Whether enough pods have succeeded. A job without {@code completions} needs one. */
  boolean hasEnoughSuccesses(Job job) {
    return succeeded >= job.spec().completions().orElse(1);
  }

  /** Returns the matching pods that the status neither counts nor lists yet. */
  private static List<JobPod> newlyTerminated(JobSnapshot observed, List<String> known, Predicate<JobPod> kind) {
    var uids = new HashSet<>(known);
    var job = observed.job();
    return observed.pods().stream()
        .filter(observed::isTracked)
        .filter(pod -> !uids.contains(pod.uid()))
        .filter(pod -> !Jobs.isIndexed(job) || Jobs.hasIndex(job, pod.index()))
        .filter(kind)
        .toList();
  }
}
