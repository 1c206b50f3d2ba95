package dev.keelson.orchestrator.rules.workload;

import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.batch.v1.CronJobField;
import dev.keelson.orchestrator.rules.fields.batch.v1.JobTemplateSpecField;
import dev.keelson.orchestrator.value.CronSchedule;
import dev.keelson.orchestrator.value.InvalidValue;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.List;

/** Validates cron jobs. */
final class CronJobs {
  /** A Job's name is this name plus a timestamp, and must fit a DNS label. */
  private static final int NAME_CHARACTERS_MAX = 52;

  private CronJobs() {}

  static void validateCreate(CronJobField cronJob) {
    check(cronJob);
    var name = cronJob.metadata().name();
    if (name.text().length() > NAME_CHARACTERS_MAX) {
      name.invalid("must be no more than " + NAME_CHARACTERS_MAX + " characters");
    }
  }

  static void check(CronJobField cronJob) {
    var spec = cronJob.spec();
    schedule(spec.schedule());
    Values.notNegative(spec.startingDeadlineSeconds());
    if (spec.timeZone().present()) {
      zone(spec.timeZone());
    }
    Values.oneOf(spec.concurrencyPolicy(), List.of("Allow", "Forbid", "Replace"));
    template(spec.jobTemplate());
    Values.notNegative(spec.successfulJobsHistoryLimit());
    Values.notNegative(spec.failedJobsHistoryLimit());
  }

  private static void schedule(FieldValue schedule) {
    if (schedule.blank()) {
      schedule.required("");
      return;
    }
    try {
      CronSchedule.parse(schedule.text());
      if (!schedule.legacyRules()) {
        CronSchedule.interval(schedule.text());
      }
    } catch (InvalidValue e) {
      schedule.invalid(e.text());
    }
    if (schedule.text().contains("TZ")) {
      schedule.invalid("cannot use TZ or CRON_TZ in schedule, use timeZone field instead");
    }
  }

  private static void zone(FieldValue zone) {
    if (zone.blank()) {
      zone.invalid("timeZone must be nil or non-empty string");
    } else if (zone.text().equalsIgnoreCase("Local")) {
      zone.invalid("timeZone must be an explicit time zone as defined in https://www.iana.org/time-zones");
    } else if (!ZoneId.getAvailableZoneIds().contains(zone.text()) && !isFixed(zone.text())) {
      zone.invalid("unknown time zone " + zone.text());
    }
  }

  /** Whether the name is that of a fixed zone, such as {@code UTC} or {@code GMT}. */
  private static boolean isFixed(String name) {
    try {
      return name.chars().allMatch(Character::isLetter) && !ZoneId.of(name).getId().isEmpty();
    } catch (DateTimeException unknown) {
      return false;
    }
  }

  private static void template(JobTemplateSpecField template) {
    var spec = template.spec();
    Jobs.spec(spec);
    SuccessPolicies.check(spec);
    if (spec.selector().present()) {
      spec.selector().invalid("`selector` will be auto-generated");
    }
    if (spec.manualSelector().flag()) {
      spec.manualSelector().unsupported(spec.manualSelector().node(), List.of("nil", "false"));
    }
  }
}
