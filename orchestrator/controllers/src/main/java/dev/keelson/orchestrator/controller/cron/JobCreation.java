package dev.keelson.orchestrator.controller.cron;

import dev.keelson.orchestrator.controller.pods.OwnerReferences;
import dev.keelson.orchestrator.types.batch.v1.CronJob;
import dev.keelson.orchestrator.types.batch.v1.Job;
import dev.keelson.orchestrator.types.core.v1.ObjectReference;
import dev.keelson.orchestrator.types.meta.v1.ObjectMeta;
import dev.keelson.orchestrator.value.Times;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.util.List;

/** Creates jobs from the template of their cron job. */
final class JobCreation {
  private static final String SCHEDULED = "batch.kubernetes.io/cronjob-scheduled-timestamp";

  private JobCreation() {}

  static Job job(CronJob cronJob, Instant time) {
    var template = cronJob.spec().jobTemplate();
    var metadata = ObjectMeta.empty()
        .setName(jobName(cronJob, time))
        .setNamespace(cronJob.namespace())
        .setLabels(template.metadata().labels())
        .setAnnotations(template.metadata().annotations())
        .setOwnerReferences(List.of(OwnerReferences.controlledBy(cronJob)));
    metadata.editAnnotations().put(SCHEDULED, inZone(time, cronJob.spec().timeZone().orElse("")));
    return Job.create().setMetadata(metadata.omitEmpty()).setSpec(template.spec().copy());
  }

  /** Returns the job's name, which is derived from the scheduled minute. */
  static String jobName(CronJob cronJob, Instant time) {
    return cronJob.name() + "-" + time.getEpochSecond() / 60;
  }

  /** Whether the job was created on schedule, and not manually from the cron job. */
  static boolean isScheduled(Job job) {
    return job.metadata().annotations().containsKey(SCHEDULED);
  }

  private static String inZone(Instant time, String zone) {
    return zone.isEmpty() ? Times.seconds(time)
        : DateTimeFormatter.ISO_OFFSET_DATE_TIME.format(time.atZone(Timetable.zone(zone)).toOffsetDateTime());
  }

  /** A reference to a job that was created, for the status. */
  static ObjectReference reference(Job job) {
    return ObjectReference.empty()
        .setKind("Job")
        .setNamespace(job.namespace())
        .setName(job.name())
        .setUid(job.uid())
        .setApiVersion("batch/v1")
        .setResourceVersion(job.metadata().resourceVersion());
  }
}
