package dev.keelson.orchestrator.controller.cron;

import dev.keelson.orchestrator.controller.job.Jobs;
import dev.keelson.orchestrator.types.batch.v1.CronJob;
import dev.keelson.orchestrator.types.batch.v1.Job;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Chooses the finished jobs to delete: the oldest ones above the history limits. */
final class JobHistory {
  private static final Comparator<Job> OLDEST_FIRST = Comparator
      .comparing((Job job) -> job.status().startTime().orElse(Instant.MAX))
      .thenComparing(Job::name);

  private JobHistory() {}

  static List<Job> surplus(CronJob cronJob, List<Job> jobs) {
    return Stream.of(true, false).flatMap(succeeded -> surplus(cronJob, jobs, succeeded)).toList();
  }

  private static Stream<Job> surplus(CronJob cronJob, List<Job> jobs, boolean succeeded) {
    var limit = succeeded ? cronJob.spec().successfulJobsHistoryLimit() : cronJob.spec().failedJobsHistoryLimit();
    var finished = jobs.stream()
        .filter(job -> Jobs.isFinished(job) && job.status().isTrue(Jobs.COMPLETE) == succeeded)
        .sorted(OLDEST_FIRST)
        .toList();
    return limit.isEmpty() ? Stream.empty() : finished.stream().limit(Math.max(finished.size() - limit.getAsInt(), 0));
  }
}
