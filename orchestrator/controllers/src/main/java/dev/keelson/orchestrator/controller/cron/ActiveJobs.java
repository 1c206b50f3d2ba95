package dev.keelson.orchestrator.controller.cron;

import dev.keelson.orchestrator.controller.job.Jobs;
import dev.keelson.orchestrator.types.batch.v1.CronJob;
import dev.keelson.orchestrator.types.batch.v1.Job;
import dev.keelson.orchestrator.types.core.v1.ObjectReference;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Updates the list of a cron job's running jobs.
 *
 * @param active references to the running jobs
 * @param lastSuccessfulTime the completion time of the latest successful job
 * @param notices the events to record
 */
record ActiveJobs(List<ObjectReference> active, Optional<Instant> lastSuccessfulTime, List<CronEvent> notices) {
  ActiveJobs {
    active = List.copyOf(active);
    notices = List.copyOf(notices);
  }

  /**
   * Compares the status with the existing jobs. A job for a scheduled time counts even if the status does not contain
   * it, because the controller may have stopped before writing it.
   *
   * @param lost uids of active jobs that the API server does not have either
   */
  static ActiveJobs of(CronJob cronJob, List<Job> jobs, Set<String> lost) {
    var notices = new ArrayList<CronEvent>();
    var byUid = jobs.stream().collect(Collectors.toMap(Job::uid, Function.identity()));
    var active = new ArrayList<ObjectReference>();
    for (var reference : cronJob.status().active()) {
      var uid = reference.uid();
      var status = byUid.getOrDefault(uid, Job.ABSENT).status();
      var finish = Stream.of(Jobs.COMPLETE, Jobs.FAILED).filter(status::isTrue).findFirst();
      finish.ifPresent(condition -> notices.add(CronEvent.normal("SawCompletedJob",
          "Saw completed job: %s, condition: %s".formatted(reference.name(), condition))));
      if (lost.contains(uid)) {
        notices.add(CronEvent.normal("MissingJob", "Active job went missing: " + reference.name()));
      } else if (finish.isEmpty()) {
        active.add(reference);
      }
    }
    for (var job : unexpected(cronJob, jobs)) {
      notices.add(CronEvent.warning(
          "UnexpectedJob", "Saw a job that the controller did not create or forgot: " + job.name()));
      if (JobCreation.isScheduled(job)) {
        active.add(JobCreation.reference(job));
      }
    }
    return new ActiveJobs(active, lastSuccess(cronJob, jobs), notices);
  }

  /** Unfinished jobs that the status does not name. */
  static List<Job> unexpected(CronJob cronJob, List<Job> jobs) {
    var known = cronJob.status().active().stream().map(ObjectReference::uid).collect(Collectors.toSet());
    return jobs.stream().filter(job -> !Jobs.isFinished(job) && !known.contains(job.uid())).toList();
  }

  /** Returns the active references that match none of these jobs. */
  static List<ObjectReference> missing(CronJob cronJob, List<Job> jobs) {
    var existingUids = jobs.stream().map(Job::uid).collect(Collectors.toSet());
    return cronJob.status().active().stream().filter(reference -> !existingUids.contains(reference.uid())).toList();
  }

  private static Optional<Instant> lastSuccess(CronJob cronJob, List<Job> jobs) {
    var successes = jobs.stream().map(Job::status).filter(status -> status.isTrue(Jobs.COMPLETE))
        .flatMap(status -> status.completionTime().stream());
    return Stream.concat(cronJob.status().lastSuccessfulTime().stream(), successes).max(Instant::compareTo);
  }
}
