package dev.keelson.orchestrator.rules.workload;

import static dev.keelson.orchestrator.rules.check.MetadataRule.HOST_NAME;
import static dev.keelson.orchestrator.rules.check.MetadataRule.PREFIX_RECHECKED;
import static dev.keelson.orchestrator.rules.check.MetadataRule.STATUS_IGNORES_FINALIZERS;

import dev.keelson.orchestrator.rules.check.Change;
import dev.keelson.orchestrator.rules.check.KindRules;
import dev.keelson.orchestrator.rules.check.Values;

/** The rules of deployments, sets and jobs. */
public final class WorkloadRules {
  public static final KindRules DEPLOYMENT = KindRules.of(Deployments::check)
      .changing(Deployments::changed).status(Deployments::statusChanged);
  public static final KindRules REPLICA_SET = KindRules.of(Replicas::set)
      .changing(Replicas::setChanged).status(Replicas::statusChanged);
  public static final KindRules REPLICATION_CONTROLLER =
      KindRules.of(Replicas::controller).status(Replicas::statusChanged).with(PREFIX_RECHECKED);
  public static final KindRules STATEFUL_SET = KindRules.of(StatefulSets::created)
      .changing(StatefulSets::changed).status(StatefulSets::statusChanged).with(HOST_NAME);
  public static final KindRules DAEMON_SET = KindRules.of(DaemonSets::check)
      .changing(DaemonSets::changed).status(DaemonSets::statusChanged);
  public static final KindRules CONTROLLER_REVISION =
      KindRules.of(DaemonSets::revision).changing(Values.unchanging("data")
          .and((revision, _) -> Values.notNegative(revision.at("revision")))).with(PREFIX_RECHECKED);
  public static final KindRules JOB = KindRules.of(Jobs::check)
      .changing(Jobs::changed).status(JobStatuses::changed).with(PREFIX_RECHECKED);
  public static final KindRules CRON_JOB =
      KindRules.of(CronJobs::created).changing(Change.rechecked(CronJobs::check)).with(STATUS_IGNORES_FINALIZERS);

  private WorkloadRules() {}
}
