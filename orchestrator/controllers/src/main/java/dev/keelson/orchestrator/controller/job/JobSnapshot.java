package dev.keelson.orchestrator.controller.job;

import dev.keelson.orchestrator.types.batch.v1.Job;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The input of a reconciliation.
 *
 * @param released uids of pods whose finalizer this controller has removed, though {@code pods} may still show it
 * @param backoff the backoff from the pods that earlier passes counted
 * @param caughtUp whether {@code pods} shows everything that earlier passes created and deleted
 */
record JobSnapshot(Job job, List<JobPod> pods, Set<String> released, JobBackoff backoff, boolean caughtUp,
    Instant now) {
  JobSnapshot {
    pods = List.copyOf(pods);
    released = Set.copyOf(released);
  }

  /** Whether a pod still has to be counted or released. */
  boolean isTracked(JobPod pod) {
    return pod.isTracked() && !released.contains(pod.uid());
  }

  Set<String> tracked() {
    return pods.stream().filter(this::isTracked).map(JobPod::uid).collect(Collectors.toSet());
  }

  Uncounted uncounted() {
    return Uncounted.of(job.status());
  }
}
