package dev.keelson.orchestrator.controller.job;

import dev.keelson.orchestrator.types.batch.v1.Job;
import dev.keelson.orchestrator.types.batch.v1.PodFailurePolicyAction;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The state of a job's completion indexes.
 *
 * @param before the completed indexes in the status
 * @param succeeded {@code before} plus the indexes that have succeeded since
 * @param failed the permanently failed indexes; empty without {@code backoffLimitPerIndex}
 * @param awaiting with {@code backoffLimitPerIndex}, the last failed pod of each index that has no other pod. It keeps
 *     its finalizer until it is replaced, because it holds the failure count of its index
 */
record IndexTally(IndexSet before, IndexSet succeeded, Optional<IndexSet> failed, Map<Integer, JobPod> awaiting) {
  static final IndexTally NONE = new IndexTally(IndexSet.NONE, IndexSet.NONE, Optional.empty(), Map.of());

  IndexTally {
    awaiting = Map.copyOf(awaiting);
  }

  static IndexTally of(JobSnapshot observed, List<JobPod> active) {
    var job = observed.job();
    int completions = job.spec().completions().orElse(0);
    var before = IndexSet.parse(job.status().completedIndexes(), completions);
    var failedBefore = IndexSet.parse(job.status().failedIndexes().orElse(""), completions);
    // An index can have several pods. A result in the status is final; of two new ones, the success counts.
    var succeeded = before.union(IndexSet.of(observed.pods().stream()
        .filter(pod -> pod.hasSucceeded() && observed.isTracked(pod) && Jobs.hasIndex(job, pod.index()))
        .map(pod -> pod.index().getAsInt())
        .filter(index -> !failedBefore.has(index))
        .toList()));
    if (job.spec().backoffLimitPerIndex().isEmpty()) {
      return new IndexTally(before, succeeded, Optional.empty(), Map.of());
    }
    var failed = failedBefore
        .union(IndexSet.of(observed.pods().stream()
            .filter(pod -> observed.isTracked(pod) && Jobs.hasIndex(job, pod.index()) && failsIndex(job, pod))
            .map(pod -> pod.index().getAsInt())
            .filter(index -> !succeeded.has(index))
            .toList()));
    var occupied = indexes(active).union(succeeded).union(failed);
    return new IndexTally(before, succeeded, Optional.of(failed), awaiting(observed, occupied));
  }

  static IndexSet indexes(List<JobPod> pods) {
    return IndexSet.of(pods.stream()
        .filter(pod -> pod.index().isPresent())
        .map(pod -> pod.index().getAsInt())
        .collect(Collectors.toSet()));
  }

  private static boolean failsIndex(Job job, JobPod pod) {
    if (!Jobs.isFailure(job, pod)) {
      return false;
    }
    var action = FailurePolicy.of(job).match(pod.object()).map(FailurePolicy.Match::action)
        .orElse(PodFailurePolicyAction.COUNT);
    return switch (action) {
      case FAIL_INDEX -> true;
      case IGNORE -> false;
      case COUNT, FAIL_JOB, UNSET, UNRECOGNIZED ->
          pod.earlierFailures() >= job.spec().backoffLimitPerIndex().orElse(Integer.MAX_VALUE);
    };
  }

  private static Map<Integer, JobPod> awaiting(JobSnapshot observed, IndexSet occupied) {
    var job = observed.job();
    var latest = new HashMap<Integer, JobPod>();
    observed.pods().stream()
        .filter(pod -> observed.isTracked(pod) && Jobs.isFailure(job, pod) && Jobs.hasIndex(job, pod.index()))
        .filter(pod -> !occupied.has(pod.index().getAsInt()))
        .forEach(pod -> latest.merge(pod.index().getAsInt(), pod, IndexTally::later));
    return latest;
  }

  private static JobPod later(JobPod left, JobPod right) {
    int difference = Integer.compare(failures(left), failures(right));
    int order = difference != 0 ? difference : left.endedAt().compareTo(right.endedAt());
    return order > 0 ? left : right;
  }

  private static int failures(JobPod pod) {
    return pod.earlierFailures() + pod.earlierIgnoredFailures();
  }

  /** Returns the backoff of an index, based only on its own failures. */
  JobBackoff backoff(int index) {
    return Optional.ofNullable(awaiting.get(index))
        .map(pod -> new JobBackoff(failures(pod) + 1, pod.endedAt()))
        .orElse(new JobBackoff(0, Instant.EPOCH));
  }
}
