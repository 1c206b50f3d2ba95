package dev.keelson.orchestrator.defaults;

import dev.keelson.orchestrator.types.apps.v1.DaemonSet;
import dev.keelson.orchestrator.types.apps.v1.DaemonSetUpdateStrategyType;
import dev.keelson.orchestrator.types.apps.v1.Deployment;
import dev.keelson.orchestrator.types.apps.v1.DeploymentStrategyType;
import dev.keelson.orchestrator.types.apps.v1.PodManagementPolicyType;
import dev.keelson.orchestrator.types.apps.v1.ReplicaSet;
import dev.keelson.orchestrator.types.apps.v1.StatefulSet;
import dev.keelson.orchestrator.types.apps.v1.StatefulSetUpdateStrategyType;
import dev.keelson.orchestrator.types.batch.v1.CompletionMode;
import dev.keelson.orchestrator.types.batch.v1.ConcurrencyPolicy;
import dev.keelson.orchestrator.types.batch.v1.CronJob;
import dev.keelson.orchestrator.types.batch.v1.Job;
import dev.keelson.orchestrator.types.batch.v1.JobSpec;
import dev.keelson.orchestrator.types.batch.v1.PodReplacementPolicy;
import dev.keelson.orchestrator.value.IntOrString;

/** The defaults of apps/v1 and batch/v1. */
public final class WorkloadDefaults {
  private static final int REVISION_HISTORY_LIMIT = 10;
  private static final int BACKOFF_LIMIT = 6;

  private WorkloadDefaults() {}

  public static void deployment(Deployment deployment) {
    var spec = deployment.editSpec();
    PodDefaults.template(spec.template());
    spec.setReplicasIfUnset(1);
    var strategy = spec.editStrategy();
    strategy.setTypeIfUnset(DeploymentStrategyType.ROLLING_UPDATE);
    if (strategy.type() == DeploymentStrategyType.ROLLING_UPDATE) {
      var rolling = strategy.editRollingUpdate();
      rolling.setMaxUnavailableIfUnset(IntOrString.of("25%"));
      rolling.setMaxSurgeIfUnset(IntOrString.of("25%"));
    }
    spec.setRevisionHistoryLimitIfUnset(REVISION_HISTORY_LIMIT);
    spec.setProgressDeadlineSecondsIfUnset(600);
  }

  public static void replicaSet(ReplicaSet set) {
    var spec = set.editSpec();
    PodDefaults.template(spec.template());
    spec.setReplicasIfUnset(1);
  }

  public static void statefulSet(StatefulSet set) {
    var spec = set.editSpec();
    PodDefaults.template(spec.template());
    for (var claim : spec.volumeClaimTemplates()) {
      claim.setKindIfUnset("PersistentVolumeClaim");
      claim.setApiVersionIfUnset("v1");
      VolumeDefaults.claim(claim);
    }
    spec.setPodManagementPolicyIfUnset(PodManagementPolicyType.ORDERED_READY);
    var strategy = spec.editUpdateStrategy();
    if (strategy.type() == StatefulSetUpdateStrategyType.UNSET) {
      strategy.setType(StatefulSetUpdateStrategyType.ROLLING_UPDATE).editRollingUpdate();
    }
    if (strategy.type() == StatefulSetUpdateStrategyType.ROLLING_UPDATE && strategy.hasRollingUpdate()) {
      strategy.rollingUpdate().setPartitionIfUnset(0);
    }
    var retention = spec.editPersistentVolumeClaimRetentionPolicy();
    retention.setWhenDeletedIfUnset("Retain");
    retention.setWhenScaledIfUnset("Retain");
    spec.setReplicasIfUnset(1);
    spec.setRevisionHistoryLimitIfUnset(REVISION_HISTORY_LIMIT);
  }

  public static void daemonSet(DaemonSet set) {
    var spec = set.editSpec();
    PodDefaults.template(spec.template());
    var strategy = spec.editUpdateStrategy();
    strategy.setTypeIfUnset(DaemonSetUpdateStrategyType.ROLLING_UPDATE);
    if (strategy.type() == DaemonSetUpdateStrategyType.ROLLING_UPDATE) {
      var rolling = strategy.editRollingUpdate();
      rolling.setMaxUnavailableIfUnset(IntOrString.of(1));
      rolling.setMaxSurgeIfUnset(IntOrString.of(0));
    }
    spec.setRevisionHistoryLimitIfUnset(REVISION_HISTORY_LIMIT);
  }

  public static void job(Job job) {
    var spec = job.editSpec();
    PodDefaults.template(spec.template());
    if (!spec.hasCompletions() && !spec.hasParallelism()) {
      spec.setCompletions(1);
    }
    spec.setParallelismIfUnset(1);
    spec.setBackoffLimitIfUnset(spec.hasBackoffLimitPerIndex() ? Integer.MAX_VALUE : BACKOFF_LIMIT);
    var labels = spec.template().metadata().labels();
    var metadata = job.editMetadata();
    if (!labels.isEmpty() && metadata.labels().isEmpty()) {
      metadata.setLabels(labels);
    }
    spec.setCompletionModeIfUnset(CompletionMode.NON_INDEXED);
    spec.setSuspendIfUnset(false);
    spec.setManualSelectorIfUnset(false);
    spec.setPodReplacementPolicyIfUnset(
        spec.hasPodFailurePolicy() ? PodReplacementPolicy.FAILED : PodReplacementPolicy.TERMINATING_OR_FAILED);
    failurePolicy(spec);
  }

  private static void failurePolicy(JobSpec spec) {
    for (var rule : spec.podFailurePolicy().rules()) {
      rule.onPodConditions().forEach(condition -> condition.setStatusIfUnset("True"));
    }
  }

  /** The job's own defaults are filled in when the Job is created. */
  public static void cronJob(CronJob cronJob) {
    var spec = cronJob.editSpec();
    if (spec.hasJobTemplate()) {
      spec.jobTemplate().editMetadata();
      var job = spec.jobTemplate().editSpec();
      PodDefaults.template(job.template());
      failurePolicy(job);
    }
    spec.setConcurrencyPolicyIfUnset(ConcurrencyPolicy.ALLOW);
    spec.setSuspendIfUnset(false);
    spec.setSuccessfulJobsHistoryLimitIfUnset(3);
    spec.setFailedJobsHistoryLimitIfUnset(1);
  }
}
