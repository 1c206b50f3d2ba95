package dev.keelson.orchestrator.controller.cron;

import dev.keelson.orchestrator.types.batch.v1.ConcurrencyPolicy;
import dev.keelson.orchestrator.types.batch.v1.CronJob;
import dev.keelson.orchestrator.types.core.v1.ObjectReference;
import dev.keelson.orchestrator.value.InvalidValue;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Decides whether to start a job now. A function of the cron job, its jobs and the time.
 *
 * @param start the scheduled time for which to create a job
 * @param begun the latest scheduled time if its job has already started, whether the status shows that or not
 * @param replaced the jobs to delete first
 * @param again the delay until the next scheduled time
 */
record CronPlan(
    Optional<Instant> start,
    Optional<Instant> begun,
    List<ObjectReference> replaced,
    List<CronEvent> notices,
    Optional<Duration> again) {
  /** Added to the delay, because a pass that runs slightly early would find nothing due. */
  private static final Duration REQUEUE_SLACK = Duration.ofMillis(100);

  private static final DateTimeFormatter RFC_1123 =
      DateTimeFormatter.ofPattern("EEE, dd MMM yyyy HH:mm:ss xx", Locale.ROOT);

  CronPlan {
    replaced = List.copyOf(replaced);
    notices = List.copyOf(notices);
  }

  static CronPlan of(CronJob cronJob, ActiveJobs activeJobs, Instant now) {
    if (cronJob.isDeleting()) {
      return idle(List.of());
    }
    var zone = cronJob.spec().timeZone().orElse("");
    try {
      Timetable.zone(zone);
    } catch (InvalidValue unknown) {
      return idle(List.of(CronEvent.warning("UnknownTimeZone",
          "invalid timeZone: \"%s\": %s".formatted(zone, unknown.text()))));
    }
    if (cronJob.spec().suspend().orElse(false)) {
      return idle(List.of());
    }
    try {
      return of(cronJob, activeJobs, now, Timetable.parse(cronJob.spec().schedule(), zone));
    } catch (InvalidValue invalid) {
      return idle(List.of(CronEvent.warning("UnparseableSchedule",
          "unparseable schedule: \"%s\" : %s".formatted(cronJob.spec().schedule(), invalid.text()))));
    }
  }

  private static CronPlan idle(List<CronEvent> notices) {
    return new CronPlan(Optional.empty(), Optional.empty(), List.of(), notices, Optional.empty());
  }

  private static CronPlan of(CronJob cronJob, ActiveJobs activeJobs, Instant now, Timetable timetable) {
    var missedRun = missedRun(cronJob, now, timetable, true);
    var again = missedRun(cronJob, now, timetable, false).untilNext(now, timetable).map(REQUEUE_SLACK::plus);
    var notices = new ArrayList<CronEvent>();
    if (missedRun.isTooMany()) {
      notices.add(CronEvent.warning("TooManyMissedTimes", "too many missed start times. Set or decrease"
          + " .spec.startingDeadlineSeconds or check clock skew"));
    }
    var due = missedRun.latest().filter(time -> !hasStarted(cronJob, activeJobs, time));
    if (due.isEmpty()) {
      return new CronPlan(Optional.empty(), missedRun.latest(), List.of(), notices, again);
    }
    var skipEvent = skipReason(cronJob, activeJobs, now, due.get());
    skipEvent.ifPresent(notices::add);
    boolean replaces = cronJob.spec().concurrencyPolicy() == ConcurrencyPolicy.REPLACE && skipEvent.isEmpty();
    return new CronPlan(due.filter(_ -> skipEvent.isEmpty()), Optional.empty(),
        replaces ? activeJobs.active() : List.of(), notices, again);
  }

  /** Finds the latest missed run, optionally only within the starting deadline. */
  private static MissedRun missedRun(CronJob cronJob, Instant now, Timetable timetable, boolean withinDeadline) {
    var since = cronJob.status().lastScheduleTime().or(cronJob.metadata()::creationTimestamp).orElse(Instant.EPOCH);
    var deadline = cronJob.spec().startingDeadlineSeconds();
    var earliest = withinDeadline && deadline.isPresent() ? now.minusSeconds(deadline.getAsLong()) : since;
    return MissedRun.since(earliest.isAfter(since) ? earliest : since, now, timetable);
  }

  private static boolean hasStarted(CronJob cronJob, ActiveJobs activeJobs, Instant time) {
    var name = JobCreation.jobName(cronJob, time);
    return cronJob.status().lastScheduleTime().filter(time::equals).isPresent()
        || activeJobs.active().stream().anyMatch(reference -> reference.name().equals(name));
  }

  private static Optional<CronEvent> skipReason(CronJob cronJob, ActiveJobs activeJobs, Instant now, Instant due) {
    var deadline = cronJob.spec().startingDeadlineSeconds();
    if (deadline.isPresent() && due.plusSeconds(deadline.getAsLong()).isBefore(now)) {
      return Optional.of(CronEvent.warning("MissSchedule",
          "Missed scheduled time to start a job: " + RFC_1123.format(due.atOffset(ZoneOffset.UTC))));
    }
    if (cronJob.spec().concurrencyPolicy() == ConcurrencyPolicy.FORBID && !activeJobs.active().isEmpty()) {
      return Optional.of(CronEvent.normal("JobAlreadyActive",
          "Not starting job because prior execution is running and concurrency policy is Forbid"));
    }
    return Optional.empty();
  }
}
