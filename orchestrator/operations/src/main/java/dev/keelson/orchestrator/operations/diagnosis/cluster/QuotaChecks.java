package dev.keelson.orchestrator.operations.diagnosis.cluster;

import dev.keelson.orchestrator.operations.diagnosis.finding.Check;
import dev.keelson.orchestrator.operations.diagnosis.finding.Facts;
import dev.keelson.orchestrator.operations.diagnosis.finding.Finding;
import dev.keelson.orchestrator.operations.diagnosis.finding.Ref;
import dev.keelson.orchestrator.operations.diagnosis.finding.References;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.ObjectType;
import dev.keelson.orchestrator.types.apps.v1.DaemonSet;
import dev.keelson.orchestrator.types.apps.v1.ReplicaSet;
import dev.keelson.orchestrator.types.apps.v1.StatefulSet;
import dev.keelson.orchestrator.types.batch.v1.CronJob;
import dev.keelson.orchestrator.types.batch.v1.Job;
import dev.keelson.orchestrator.types.core.v1.ReplicationController;
import dev.keelson.orchestrator.types.core.v1.ResourceQuota;
import dev.keelson.orchestrator.value.Quantity;
import java.util.List;
import java.util.stream.Stream;

/** Finds quotas that are used up, which also blocks rolling updates. */
final class QuotaChecks {
  private static final List<ObjectType<?>> CREATORS =
      List.of(ReplicaSet.TYPE, StatefulSet.TYPE, DaemonSet.TYPE, Job.TYPE, CronJob.TYPE, ReplicationController.TYPE);

  private QuotaChecks() {}

  static List<Check<?>> all() {
    return List.of(new Check<>(ResourceQuota.TYPE, quota -> !exhausted(quota).isEmpty(), QuotaChecks::findings));
  }

  /** A limit of zero forbids a resource on purpose, and a limit on quotas counts the quota itself. */
  private static List<String> exhausted(ResourceQuota quota) {
    var hard = quota.status().hard();
    var used = quota.status().used();
    return hard.keySet().stream().sorted()
        .filter(name -> !name.endsWith("resourcequotas") && used.getOrZero(name).compareTo(Quantity.ZERO) > 0
            && used.getOrZero(name).compareTo(hard.getOrZero(name)) >= 0)
        .map(name -> name + " (" + used.getOrZero(name).text() + " of " + hard.getOrZero(name).text() + ")").toList();
  }

  /** The finding of a workload that the quota rejects says more, and replaces this one. */
  private static List<Finding> findings(ResourceQuota quota, Facts facts) {
    return List.of(Finding.warning("QuotaExhausted", Ref.of(ResourceQuota.TYPE, quota),
            "The quota is used up for " + String.join(", ", exhausted(quota)) + ", so requests for more are rejected.",
            "Raise the quota, or delete what is no longer needed.")
        .consequenceOf(CREATORS.stream().flatMap(type -> rejected(type, quota, facts)).toList())
        .pendingUntil(References.graceEnd(quota)));
  }

  private static <T extends ApiObject> Stream<Ref> rejected(ObjectType<T> type, ResourceQuota quota, Facts facts) {
    var refusal = "exceeded quota: " + quota.name() + ",";
    return facts.list(type, quota.namespace()).orElse(List.of()).stream()
        .filter(workload -> facts.events(workload).stream().anyMatch(event -> event.message().contains(refusal)))
        .map(workload -> facts.topOwner(type, workload));
  }
}
