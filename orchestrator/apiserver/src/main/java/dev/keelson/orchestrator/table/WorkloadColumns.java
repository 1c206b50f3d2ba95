package dev.keelson.orchestrator.table;

import dev.keelson.orchestrator.selector.LabelSelector;
import dev.keelson.orchestrator.types.apps.v1.ControllerRevision;
import dev.keelson.orchestrator.types.apps.v1.DaemonSet;
import dev.keelson.orchestrator.types.apps.v1.Deployment;
import dev.keelson.orchestrator.types.apps.v1.ReplicaSet;
import dev.keelson.orchestrator.types.apps.v1.StatefulSet;
import dev.keelson.orchestrator.types.batch.v1.CronJob;
import dev.keelson.orchestrator.types.batch.v1.Job;
import dev.keelson.orchestrator.types.core.v1.ReplicationController;
import dev.keelson.orchestrator.value.HumanDuration;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Locale;
import java.util.stream.Stream;

/** The columns of objects that create pods. */
public final class WorkloadColumns {
  public static final TableConverter DEPLOYMENT = Columns.named(Deployment::of)
      .text("Ready", deployment -> deployment.status().readyReplicas() + "/" + deployment.spec().replicas().orElse(0))
      .number("Up-to-date", deployment -> deployment.status().updatedReplicas())
      .number("Available", deployment -> deployment.status().availableReplicas())
      .age()
      .containers(deployment -> deployment.spec().template())
      .text("Selector", Cells.NONE,
          deployment -> LabelSelector.of(deployment.spec().selector()).toString()).wide().table();
  public static final TableConverter REPLICA_SET = Columns.named(ReplicaSet::of)
      .number("Desired", set -> set.spec().replicas().orElse(0))
      .number("Current", set -> set.status().replicas())
      .number("Ready", set -> set.status().readyReplicas())
      .age()
      .containers(set -> set.spec().template())
      .text("Selector", Cells.NONE, set -> LabelSelector.of(set.spec().selector()).toString()).wide().table();
  public static final TableConverter REPLICATION_CONTROLLER = Columns.named(ReplicationController::of)
      .number("Desired", controller -> controller.spec().replicas().orElse(0))
      .number("Current", controller -> controller.status().replicas())
      .number("Ready", controller -> controller.status().readyReplicas())
      .age()
      .containers(controller -> controller.spec().template())
      .text("Selector", controller -> Cells.labels(controller.spec().selector())).wide().table();
  public static final TableConverter STATEFUL_SET = Columns.named(StatefulSet::of)
      .text("Ready", set -> set.status().readyReplicas() + "/" + set.spec().replicas().orElse(0))
      .age()
      .containers(set -> set.spec().template()).table();
  public static final TableConverter DAEMON_SET = Columns.named(DaemonSet::of)
      .number("Desired", set -> set.status().desiredNumberScheduled())
      .number("Current", set -> set.status().currentNumberScheduled())
      .number("Ready", set -> set.status().numberReady())
      .number("Up-to-date", set -> set.status().updatedNumberScheduled())
      .number("Available", set -> set.status().numberAvailable())
      .text("Node Selector", set -> Cells.labels(set.spec().template().spec().nodeSelector()))
      .age()
      .containers(set -> set.spec().template())
      .text("Selector", Cells.NONE, set -> LabelSelector.of(set.spec().selector()).toString()).wide().table();
  public static final TableConverter JOB = Columns.named(Job::of)
      .text("Status", WorkloadColumns::jobStatus)
      .text("Completions", WorkloadColumns::completions)
      .timed("Duration", WorkloadColumns::jobDuration)
      .age()
      .containers(job -> job.spec().template())
      .text("Selector", Cells.NONE, job -> LabelSelector.of(job.spec().selector()).toString()).wide().table();
  public static final TableConverter CRON_JOB = Columns.named(CronJob::of)
      .text("Schedule", cronJob -> cronJob.spec().schedule())
      .text("Timezone", Cells.NONE, cronJob -> cronJob.spec().timeZone().orElse(""))
      .text("Suspend", cronJob -> cronJob.spec().suspend().orElse(false) ? "True" : "False")
      .number("Active", cronJob -> cronJob.status().active().size())
      .timed("Last Schedule", (cronJob, now) ->
          cronJob.status().hasLastScheduleTime() ? Cells.age(cronJob.status().lastScheduleTimeText(), now) : Cells.NONE)
      .age()
      .containers(cronJob -> cronJob.spec().jobTemplate().spec().template())
      .text("Selector", Cells.NONE,
          cronJob -> LabelSelector.of(cronJob.spec().jobTemplate().spec().selector()).toString()).wide().table();
  public static final TableConverter CONTROLLER_REVISION = Columns.named(ControllerRevision::of)
      .text("Controller", WorkloadColumns::owner)
      .number("Revision", ControllerRevision::revision)
      .age().table();

  private WorkloadColumns() {}

  private static String jobStatus(Job job) {
    return Stream.of("Complete", "Failed", "Suspended", "FailureTarget", "SuccessCriteriaMet")
        .filter(job.status()::isTrue).findFirst().orElse(job.isDeleting() ? "Terminating" : "Running");
  }

  private static String completions(Job job) {
    var succeeded = job.status().succeeded();
    if (job.spec().hasCompletions()) {
      return succeeded + "/" + job.spec().completions().orElse(0);
    }
    var parallelism = job.spec().parallelism().orElse(0);
    return succeeded + (parallelism > 1 ? "/1 of " + parallelism : "/1");
  }

  private static String jobDuration(Job job, Instant now) {
    var start = job.status().startTimeText();
    if (start.isEmpty()) {
      return "";
    }
    var end = job.status().completionTimeText();
    try {
      return end.isEmpty()
          ? Cells.age(start, now)
          : HumanDuration.of(Duration.between(Instant.parse(start), Instant.parse(end)));
    } catch (DateTimeParseException notATime) {
      return Cells.UNKNOWN;
    }
  }

  private static String owner(ControllerRevision revision) {
    for (var owner : revision.metadata().ownerReferences()) {
      if (owner.controller().orElse(false)) {
        var version = owner.apiVersion();
        var group = version.contains("/") ? "." + version.substring(0, version.indexOf('/')) : "";
        var kind = owner.kind().toLowerCase(Locale.ROOT);
        return kind + group + "/" + owner.name();
      }
    }
    return Cells.NONE;
  }

}
