package dev.keelson.orchestrator.controller.job;

import dev.keelson.orchestrator.types.batch.v1.JobStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * Terminated pods that are recorded by uid but not yet counted, because they may still have their finalizer ({@code
 * status.uncountedTerminatedPods}). When the finalizer is gone, one write of the status removes the uid and increases
 * the count. So no pod is counted twice, even if the controller stops at any point.
 */
record Uncounted(List<String> succeeded, List<String> failed) {
  Uncounted {
    succeeded = List.copyOf(succeeded);
    failed = List.copyOf(failed);
  }

  static Uncounted of(JobStatus status) {
    var uncounted = status.uncountedTerminatedPods();
    return new Uncounted(uncounted.succeeded(), uncounted.failed());
  }

  boolean isEmpty() {
    return succeeded.isEmpty() && failed.isEmpty();
  }

  int size() {
    return succeeded.size() + failed.size();
  }

  Uncounted plus(List<String> moreSucceeded, List<String> moreFailed) {
    return new Uncounted(joined(succeeded, moreSucceeded), joined(failed, moreFailed));
  }

  private static List<String> joined(List<String> some, List<String> more) {
    var all = new ArrayList<>(some);
    all.addAll(more);
    return all;
  }

  /** Returns only the pods that still have their finalizer. */
  Uncounted retainTracked(Set<String> tracked) {
    return new Uncounted(
        succeeded.stream().filter(tracked::contains).toList(), failed.stream().filter(tracked::contains).toList());
  }

  /** Writes the field even if both lists are empty. */
  void writeTo(JobStatus status) {
    status.editUncountedTerminatedPods().setSucceeded(succeeded).setFailed(failed).omitEmpty();
  }
}
