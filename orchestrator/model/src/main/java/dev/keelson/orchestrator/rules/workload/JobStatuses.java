package dev.keelson.orchestrator.rules.workload;

import dev.keelson.orchestrator.rules.check.FieldValue;
import dev.keelson.orchestrator.rules.check.Values;
import dev.keelson.orchestrator.rules.fields.batch.v1.JobField;
import dev.keelson.orchestrator.rules.fields.batch.v1.JobSpecField;
import dev.keelson.orchestrator.rules.fields.batch.v1.JobStatusField;
import dev.keelson.orchestrator.value.InvalidValue;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;

/** Validates the status of a Job. Other controllers may write it ({@code spec.managedBy}), and CronJobs rely on it. */
final class JobStatuses {
  private static final String CRITERIA_MET = "SuccessCriteriaMet";

  private JobStatuses() {}

  static void validateUpdate(JobField job, JobField old) {
    var spec = job.spec();
    var status = job.status();
    Counts.notNegative(status.active(), status.succeeded(), status.failed(), status.ready(), status.terminating());
    // An elastic Job that is scaled down loses succeeded indexes.
    boolean elastic = spec.completionMode().is("Indexed")
        && spec.completions().number() == spec.parallelism().number();
    for (var field : elastic ? List.of(status.failed()) : List.of(status.failed(), status.succeeded())) {
      if (field.number() < field.in(old.status()).number()) {
        field.orZero().invalid("cannot decrease the " + field.fieldName() + " counter");
      }
    }
    for (var type : List.of("Failed", "Complete", "FailureTarget")) {
      if (isTrue(old.status(), type) && !isTrue(status, type)) {
        status.conditions().invalidWithoutValue("cannot disable the terminal " + type + "=True condition");
      }
    }
    if (!job.legacyRules()) {
      pods(status);
      indexes(spec, status);
      conditions(spec, status, old.status());
      times(spec, status, old.status());
    }
  }

  private static void pods(JobStatusField status) {
    if (isFinished(status)) {
      Stream.of(status.active(), status.terminating()).filter(field -> field.number() > 0)
          .forEach(field -> field.invalid(field.fieldName() + ">0 is invalid for finished job"));
      if (status.uncountedTerminatedPods().entries().anyMatch(list -> !list.blank())) {
        status.uncountedTerminatedPods().invalid("must be empty for finished job");
      }
    }
    if (status.ready().present() && status.ready().number() > status.active().number()) {
      status.ready().invalid("cannot set more ready pods than active");
    }
    var seen = new HashSet<String>();
    var uncounted = status.uncountedTerminatedPods();
    for (var list : List.of(uncounted.succeeded(), uncounted.failed())) {
      for (var uid : list) {
        if (uid.blank()) {
          uid.invalid("must not be empty");
        } else if (!seen.add(uid.text())) {
          uid.duplicate();
        }
      }
    }
  }

  private static void indexes(JobSpecField spec, JobStatusField status) {
    if (!status.completedIndexes().blank() && !spec.completionMode().is("Indexed")) {
      status.completedIndexes().invalid("cannot set non-empty completedIndexes when non-indexed completion mode");
    }
    if (status.failedIndexes().present() && !spec.backoffLimitPerIndex().present()) {
      status.failedIndexes().invalid("cannot set non-null failedIndexes when backoffLimitPerIndex is null");
    }
    if (!spec.completions().present()) {
      return;
    }
    long completions = spec.completions().number();
    format(status.completedIndexes(), completions);
    if (spec.backoffLimitPerIndex().present()) {
      format(status.failedIndexes(), completions);
    }
    var failed = status.failedIndexes();
    if (!failed.blank()) {
      Indexes.firstInBoth(status.completedIndexes().text(), failed.text(), completions)
          .ifPresent(index -> failed.invalid("failedIndexes and completedIndexes overlap at index: " + index));
    }
  }

  private static void format(FieldValue field, long completions) {
    try {
      var _ = Indexes.count(field.text(), completions);
    } catch (InvalidValue e) {
      field.invalid("error parsing " + field.fieldName() + ": " + e.text());
    }
  }

  private static void conditions(JobSpecField spec, JobStatusField status, JobStatusField before) {
    var conditions = status.conditions();
    if (isTrue(status, "Complete") && !isTrue(status, CRITERIA_MET)) {
      conditions.invalidWithoutValue(
          "cannot set Complete=True condition without the SuccessCriteriaMet=true condition");
      if (spec.successPolicy().present()) {
        conditions.invalidWithoutValue(
            "cannot set Complete=True for Job with SuccessPolicy unless SuccessCriteriaMet=True");
      }
    }
    if (isTrue(before, CRITERIA_MET) && !isTrue(status, CRITERIA_MET)) {
      conditions.invalidWithoutValue("cannot disable the SuccessCriteriaMet=True condition");
    }
    if (isTrue(status, "Failed") && !isTrue(status, "FailureTarget")) {
      conditions.invalidWithoutValue("cannot set Failed=True condition without the FailureTarget=true condition");
    }
    Stream.of("Failed", "FailureTarget").filter(type -> isTrue(status, CRITERIA_MET) && isTrue(status, type))
        .forEach(type ->
            conditions.invalidWithoutValue("cannot set SuccessCriteriaMet=True and " + type + "=true conditions"));
    if (isTrue(status, "Complete") && isTrue(status, "Failed")) {
      conditions.invalidWithoutValue("cannot set Complete=True and Failed=true conditions");
    }
    if (isTrue(status, "Complete") && isTrue(status, "FailureTarget")) {
      conditions.invalidWithoutValue("cannot set Complete=True and FailureTarget=true conditions");
    }
  }

  private static void times(JobSpecField spec, JobStatusField status, JobStatusField before) {
    var completion = status.completionTime();
    boolean complete = isTrue(status, "Complete");
    if (completion.present() && !complete) {
      completion.invalid("cannot set completionTime when there is no Complete=True condition");
    } else if (complete && !completion.present()) {
      completion.required("completionTime is required for Complete jobs");
    }
    if (completion.present() && before.completionTime().present()) {
      Values.unchanged(completion, before.completionTime());
    }
    var start = status.startTime();
    // Decoding has converted both to UTC.
    if (completion.present() && completion.text().compareTo(start.text()) < 0) {
      completion.invalid("must be equal to or after `startTime`");
    }
    boolean suspended = spec.suspend().flag();
    // A suspended Job that needs no completions finishes without ever starting.
    if (isFinished(status) && !start.present() && !(suspended && spec.completions().is("0"))) {
      start.required("startTime is required for finished job");
    }
    // A Job that is resumed starts again.
    boolean resumed = isTrue(before, "Suspended") && has(status, "Suspended", "False");
    if (before.startTime().present() && !start.is(before.startTime().text()) && !resumed && !suspended) {
      start.required("startTime cannot be removed for unsuspended job");
    }
  }

  private static boolean isFinished(JobStatusField status) {
    return isTrue(status, "Complete") || isTrue(status, "Failed");
  }

  static boolean isTrue(JobStatusField status, String type) {
    return has(status, type, "True");
  }

  private static boolean has(JobStatusField status, String type, String value) {
    return status.conditions().stream()
        .anyMatch(condition -> condition.type().is(type) && condition.status().is(value));
  }
}
