package dev.keelson.orchestrator.controller.job;

import dev.keelson.base.time.Backoff;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * The delay before a job replaces failed pods: 10 s, doubled with each failure since the last success.
 *
 * @param failures the number of failures since the last success
 * @param lastFailure the time of the last failure, if there was one
 */
record JobBackoff(int failures, Instant lastFailure) {
  static final JobBackoff NONE = new JobBackoff(0, Instant.EPOCH);

  private static final Backoff DELAY = new Backoff(Duration.ofSeconds(10), Duration.ofMinutes(10));

  /** Adds the pods that have terminated since, in the order of their termination. */
  JobBackoff after(List<JobPod> succeeded, List<JobPod> failed) {
    var ended = Stream.concat(succeeded.stream(), failed.stream())
        .sorted(Comparator.comparing(JobPod::endedAt))
        .toList();
    var backoff = this;
    for (var pod : ended) {
      backoff = pod.hasSucceeded() ? NONE : new JobBackoff(backoff.failures + 1, pod.endedAt());
    }
    return backoff;
  }

  /** Returns the remaining delay; zero if pods may be created now. */
  Duration remaining(Instant now) {
    if (failures == 0) {
      return Duration.ZERO;
    }
    var left = Duration.between(now, lastFailure.plus(DELAY.after(failures)));
    return left.isPositive() ? left : Duration.ZERO;
  }
}
