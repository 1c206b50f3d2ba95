package dev.keelson.orchestrator.controller.job;

import dev.keelson.orchestrator.controller.pods.DeletionOrder;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Decides which pods a job creates or deletes now, never both at once. A function of {@link JobSnapshot}.
 *
 * @param ending the result, if the job ends now
 * @param managed whether this pass reconciled the number of pods
 * @param pause the delay until failed pods may be replaced
 */
record JobPlan(
    Optional<JobResult> ending,
    boolean managed,
    List<JobPod> deletions,
    List<Creation> creations,
    Optional<Duration> pause) {
  /** The same limit as in Kubernetes. Further changes wait for the next pass. */
  static final int CHANGES_PER_PASS_MAX = 500;

  /**
   * A pod to create.
   *
   * @param index empty unless the job is indexed
   * @param replaced the failed pod whose failure count it inherits
   */
  record Creation(OptionalInt index, Optional<JobPod> replaced) {}

  JobPlan {
    deletions = List.copyOf(deletions);
    creations = List.copyOf(creations);
  }

  static JobPlan of(JobSnapshot observed, Tally tally) {
    var ending = JobResult.of(observed, tally);
    if (ending.isPresent()) {
      return new JobPlan(ending, false, capped(tally.active()), List.of(), Optional.empty());
    }
    if (!observed.caughtUp() || observed.job().isDeleting()) {
      return idle(false);
    }
    var surplus = surplus(observed, tally);
    return surplus.isEmpty() ? creating(observed, tally) : deleting(surplus);
  }

  private static JobPlan idle(boolean managed) {
    return new JobPlan(Optional.empty(), managed, List.of(), List.of(), Optional.empty());
  }

  private static JobPlan deleting(List<JobPod> surplus) {
    return new JobPlan(Optional.empty(), true, capped(surplus), List.of(), Optional.empty());
  }

  private static <T> List<T> capped(List<T> all) {
    return all.subList(0, Math.min(all.size(), CHANGES_PER_PASS_MAX));
  }

  private static int wanted(JobSnapshot observed, Tally tally) {
    var job = observed.job();
    if (Jobs.isSuspended(job)) {
      return 0;
    }
    // Without completions, the job is a work queue: one success is enough.
    if (job.spec().completions().isEmpty()) {
      return tally.succeeded() > 0 ? tally.active().size() : Jobs.parallelism(job);
    }
    return Math.clamp(job.spec().completions().getAsInt() - (long) tally.succeeded(), 0, Jobs.parallelism(job));
  }

  private static List<JobPod> surplus(JobSnapshot observed, Tally tally) {
    var active = tally.active();
    var invalidOrDuplicate = Jobs.isIndexed(observed.job()) ? invalidOrDuplicate(observed, active) : List.<JobPod>of();
    var left = new ArrayList<>(active);
    left.removeAll(invalidOrDuplicate);
    int tooMany = left.size() - wanted(observed, tally);
    var surplus = new ArrayList<>(invalidOrDuplicate);
    surplus.addAll(firstToDelete(left, Math.max(tooMany, 0), observed));
    return surplus;
  }

  /** Returns the pods with an invalid index, and all but one pod of each valid index. */
  private static List<JobPod> invalidOrDuplicate(JobSnapshot observed, List<JobPod> active) {
    var invalidOrDuplicate = new ArrayList<JobPod>();
    var byIndex = new HashMap<Integer, List<JobPod>>();
    for (var pod : active) {
      if (Jobs.hasIndex(observed.job(), pod.index())) {
        byIndex.computeIfAbsent(pod.index().getAsInt(), _ -> new ArrayList<>()).add(pod);
      } else {
        invalidOrDuplicate.add(pod);
      }
    }
    byIndex.values().forEach(same -> invalidOrDuplicate.addAll(firstToDelete(same, same.size() - 1, observed)));
    return invalidOrDuplicate;
  }

  private static List<JobPod> firstToDelete(List<JobPod> pods, int count, JobSnapshot observed) {
    return new DeletionOrder(List.of(), observed.now())
        .first(pods.stream().map(JobPod::object).toList(), count).stream()
        .map(JobPod::new)
        .toList();
  }

  private static JobPlan creating(JobSnapshot observed, Tally tally) {
    int occupied = tally.active().size() + (Jobs.awaitsTermination(observed.job()) ? tally.terminating() : 0);
    int missing = wanted(observed, tally) - occupied;
    if (missing <= 0) {
      return idle(true);
    }
    boolean byIndex = observed.job().spec().backoffLimitPerIndex().isPresent();
    var pause = byIndex ? Duration.ZERO : tally.backoff().remaining(observed.now());
    if (pause.isPositive()) {
      return new JobPlan(Optional.empty(), true, List.of(), List.of(), Optional.of(pause));
    }
    int count = Math.min(missing, CHANGES_PER_PASS_MAX);
    return Jobs.isIndexed(observed.job()) ? indexed(observed, tally, count) : nonIndexed(count);
  }

  private static JobPlan nonIndexed(int count) {
    var creation = new Creation(OptionalInt.empty(), Optional.empty());
    return new JobPlan(Optional.empty(), true, List.of(), Collections.nCopies(count, creation),
        Optional.empty());
  }

  /** Creates pods for the lowest free indexes, so that a pass over a stale cache picks the same ones again. */
  private static JobPlan indexed(JobSnapshot observed, Tally tally, int count) {
    var indexes = tally.indexes();
    var taken = IndexTally.indexes(tally.active()).union(indexes.succeeded());
    if (Jobs.awaitsTermination(observed.job())) {
      taken = taken.union(IndexTally.indexes(observed.pods().stream().filter(JobPod::isTerminating).toList()));
    }
    var free = taken.union(indexes.failed().orElse(IndexSet.NONE))
        .missing(count, observed.job().spec().completions().orElse(0));
    var pauses = new HashMap<Integer, Duration>();
    free.forEach(index -> pauses.put(index, indexes.backoff(index).remaining(observed.now())));
    var now = free.stream().filter(index -> pauses.getOrDefault(index, Duration.ZERO).isZero())
        .map(index -> creation(index, indexes.awaiting()))
        .toList();
    return new JobPlan(Optional.empty(), true, List.of(), now,
        pauses.values().stream().filter(Duration::isPositive).min(Duration::compareTo));
  }

  private static Creation creation(int index, Map<Integer, JobPod> awaiting) {
    return new Creation(OptionalInt.of(index), Optional.ofNullable(awaiting.get(index)));
  }
}
