package dev.keelson.orchestrator.controller.job;

import dev.keelson.orchestrator.controller.pods.Condition;
import dev.keelson.orchestrator.controller.pods.Conditions;
import dev.keelson.orchestrator.types.batch.v1.JobStatus;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * The status of a job during a reconciliation. It is written twice: first with the uids of terminated pods, then, when
 * their finalizers are removed, with the new counts. One controller worker uses an instance.
 */
final class JobStatusDraft {
  /** The maximum number of UIDs per write: about 20 KB, so that one job does not delay the others. */
  static final int UNCOUNTED_MAX = 500;

  private final JobSnapshot observed;
  private final Tally tally;
  private final Optional<JobResult> result;
  private final JobStatus status;
  private final Set<String> tracked;
  private final List<JobPod> releasable = new ArrayList<>();
  private Uncounted uncounted;
  private boolean full;

  /** @param work the executed part of the plan */
  JobStatusDraft(JobSnapshot observed, Tally tally, Optional<JobResult> result, PlanProgress work) {
    this.observed = observed;
    this.tally = tally;
    this.result = result;
    this.status = observed.job().status().copy();
    this.tracked = observed.tracked();
    this.uncounted = observed.uncounted();
    status.setActive(tally.active().size() + work.created() - work.deleted());
    status.setReady(tally.ready() - work.deletedReady());
    status.setTerminating(tally.terminating() + work.deleted());
    countReleased();
    recordTerminated();
    result.ifPresent(it -> put(it.interimConditionType(), it));
  }

  JobStatus status() {
    return status;
  }

  /** Pods that may lose their finalizer once this status is written. */
  List<JobPod> releasable() {
    return releasable;
  }

  /** Counts these pods, whose finalizers have been removed. */
  void countAsReleased(Set<String> uids) {
    tracked.removeAll(uids);
    countReleased();
  }

  /** Adds the final condition if the job has ended, all pods are counted, and none is terminating. */
  Optional<JobResult> putFinalCondition() {
    if (full || !uncounted.isEmpty() || status.terminating().orElse(0) > 0) {
      return Optional.empty();
    }
    result.ifPresent(it -> put(it.finalConditionType(), it));
    // The last pods may finish during a suspension, and a finished job always has a start time.
    result.filter(_ -> !status.hasStartTime()).ifPresent(_ -> status.setStartTime(observed.now()));
    // The clock of the server that started the job may be ahead, and an end before the start is refused.
    var end = observed.job().status().startTime().filter(observed.now()::isBefore).orElse(observed.now());
    result.filter(it -> !it.isFailure()).ifPresent(_ -> status.setCompletionTime(end));
    return result;
  }

  private void put(String type, JobResult why) {
    var now = observed.now();
    boolean known = status.condition(type).isPresent();
    var condition = Conditions.put(status, new Condition(type, "True", why.reason(), why.message()), now);
    if (!known) {
      condition.setLastProbeTime(now);
    }
  }

  /** Moves pods without a finalizer from the uncounted lists into the counters. */
  private void countReleased() {
    var left = uncounted.retainTracked(tracked);
    status.setSucceeded(status.succeeded() + uncounted.succeeded().size() - left.succeeded().size())
        .setFailed(status.failed() + uncounted.failed().size() - left.failed().size())
        .omitEmpty();
    uncounted = left;
    uncounted.writeTo(status);
  }

  private void recordTerminated() {
    var succeeded = new ArrayList<String>();
    var failed = new ArrayList<String>();
    var indexes = new TreeSet<Integer>();
    var pods = observed.pods().stream()
        .sorted(Comparator.comparingInt(pod -> pod.index().orElse(Integer.MAX_VALUE)))
        .filter(pod -> tracked.contains(pod.uid()) && isReleasable(pod))
        .iterator();
    while (pods.hasNext() && !full) {
      var pod = pods.next();
      releasable.add(pod);
      if (pod.hasSucceeded() && !uncounted.failed().contains(pod.uid())) {
        recordSuccess(pod, succeeded, indexes);
      } else if (isNewFailure(pod)) {
        failed.add(pod.uid());
      }
      full = uncounted.size() + succeeded.size() + failed.size() + indexes.size() >= UNCOUNTED_MAX;
    }
    uncounted = uncounted.plus(succeeded, failed);
    uncounted.writeTo(status);
    if (Jobs.isIndexed(observed.job())) {
      writeIndexes(indexes);
    }
  }

  private boolean isReleasable(JobPod pod) {
    if (observed.job().isDeleting() || result.isPresent() || pod.hasSucceeded()) {
      return true;
    }
    boolean awaits = tally.indexes().awaiting().values().stream().anyMatch(last -> last.uid().equals(pod.uid()));
    return Jobs.isFailure(observed.job(), pod) && !awaits;
  }

  /** Records a success. An indexed job needs no UID for that, because an index counts only once. */
  private void recordSuccess(JobPod pod, List<String> succeeded, Set<Integer> indexes) {
    if (!Jobs.isIndexed(observed.job())) {
      if (!uncounted.succeeded().contains(pod.uid())) {
        succeeded.add(pod.uid());
      }
    } else if (Jobs.hasIndex(observed.job(), pod.index()) && tally.indexes().succeeded().has(pod.index().getAsInt())) {
      indexes.add(pod.index().getAsInt());
    }
  }

  private boolean isNewFailure(JobPod pod) {
    var job = observed.job();
    boolean jobFailed = result.map(JobResult::isFailure).orElse(false);
    return (Jobs.isFailure(job, pod) || jobFailed)
        && !uncounted.failed().contains(pod.uid())
        && (!Jobs.isIndexed(job) || Jobs.hasIndex(job, pod.index()))
        && FailurePolicy.of(job).counts(pod.object());
  }

  private void writeIndexes(Set<Integer> newlySucceeded) {
    var completed = tally.indexes().before().union(IndexSet.of(newlySucceeded));
    status.setSucceeded(completed.total()).setCompletedIndexes(completed.text()).omitEmpty();
    tally.indexes().failed().ifPresent(failed -> status.setFailedIndexes(failed.text()));
  }
}
