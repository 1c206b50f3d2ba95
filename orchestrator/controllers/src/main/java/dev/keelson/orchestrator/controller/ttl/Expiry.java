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

  /** Returns the expiry time; empty if the job is unfinished, has no TTL, or is already being deleted. */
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
