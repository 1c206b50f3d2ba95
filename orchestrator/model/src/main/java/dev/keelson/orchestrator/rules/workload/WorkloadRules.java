package dev.keelson.orchestrator.rules.workload;

import static dev.keelson.orchestrator.rules.check.MetadataRule.HOST_NAME;
import static dev.keelson.orchestrator.rules.check.MetadataRule.PREFIX_RECHECKED;
import static dev.keelson.orchestrator.rules.check.MetadataRule.STATUS_IGNORES_FINALIZERS;

import dev.keelson.orchestrator.rules.check.Change;
import dev.keelson.orchestrator.rules.check.KindRules;
import dev.keelson.orchestrator.rules.fields.apps.v1.ControllerRevisionField;
import dev.keelson.orchestrator.rules.fields.apps.v1.DaemonSetField;
import dev.keelson.orchestrator.rules.fields.apps.v1.DeploymentField;
import dev.keelson.orchestrator.rules.fields.apps.v1.ReplicaSetField;
import dev.keelson.orchestrator.rules.fields.apps.v1.StatefulSetField;
import dev.keelson.orchestrator.rules.fields.batch.v1.CronJobField;
import dev.keelson.orchestrator.rules.fields.batch.v1.JobField;
import dev.keelson.orchestrator.rules.fields.core.v1.ReplicationControllerField;

/** The rules of deployments, sets and jobs. */
public final class WorkloadRules {
  public static final KindRules<?> DEPLOYMENT = KindRules.of(DeploymentField::of, Deployments::check)
      .withUpdateCheck(Deployments::validateUpdate).status(Deployments::validateStatusUpdate);
  public static final KindRules<?> REPLICA_SET = KindRules.of(ReplicaSetField::of, Replicas::validateSet)
      .withUpdateCheck(Replicas::validateSetUpdate).status(Replicas::validateStatusUpdate);
  public static final KindRules<?> REPLICATION_CONTROLLER =
      KindRules.of(ReplicationControllerField::of, Replicas::controller)
          .status(Replicas::validateStatusUpdate).with(PREFIX_RECHECKED);
  public static final KindRules<?> STATEFUL_SET = KindRules.of(StatefulSetField::of, StatefulSets::validateCreate)
      .withUpdateCheck(StatefulSets::validateUpdate).status(StatefulSets::validateStatusUpdate).with(HOST_NAME);
  public static final KindRules<?> DAEMON_SET = KindRules.of(DaemonSetField::of, DaemonSets::check)
      .withUpdateCheck(DaemonSets::validateUpdate).status(DaemonSets::validateStatusUpdate);
  public static final KindRules<?> CONTROLLER_REVISION = KindRules.of(ControllerRevisionField::of, DaemonSets::revision)
      .withUpdateCheck(DaemonSets::validateRevisionUpdate).with(PREFIX_RECHECKED);
  public static final KindRules<?> JOB = KindRules.of(JobField::of, Jobs::check).withUpdateCheck(Jobs::validateUpdate)
      .status(JobStatuses::validateUpdate).with(PREFIX_RECHECKED);
  public static final KindRules<?> CRON_JOB = KindRules.of(CronJobField::of, CronJobs::validateCreate)
      .withUpdateCheck(Change.rechecked(CronJobs::check)).with(STATUS_IGNORES_FINALIZERS);

  private WorkloadRules() {}
}
