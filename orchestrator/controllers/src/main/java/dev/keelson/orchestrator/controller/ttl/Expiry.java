package dev.keelson.orchestrator.controller.ttl;

import dev.keelson.orchestrator.controller.job.Jobs;
import dev.keelson.orchestrator.types.batch.v1.Job;
import dev.keelson.orchestrator.types.batch.v1.JobCondition;
import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;

/** Computes when a finished job is deleted ({@code ttlSecondsAfterFinished}). */
final class Expiry {
  private Expiry() {}

  /** Empty for jobs that are not finished, have no time to live, or are being deleted already. */
  static Optional<Instant> of(Job job) {
    var seconds = job.spec().ttlSecondsAfterFinished();
    if (seconds.isEmpty() || job.isDeleting()) {
      return Optional.empty();
    }
    return Stream.of(Jobs.COMPLETE, Jobs.FAILED)
        .flatMap(type -> job.status().condition(type).stream())
        .filter(JobCondition::isTrue)
        .flatMap(condition -> condition.lastTransitionTime().stream())
        .findFirst()
        .map(finished -> finished.plusSeconds(seconds.getAsInt()));
  }
}
