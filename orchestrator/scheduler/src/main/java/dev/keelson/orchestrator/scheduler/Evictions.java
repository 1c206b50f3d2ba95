package dev.keelson.orchestrator.scheduler;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.scheduler.preempt.PreemptionPlan;
import dev.keelson.orchestrator.scheduler.snapshot.PodId;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Pod;

/** Executes a preemption: sets a condition on the victims, then deletes them. Runs on AsyncRequests threads. */
final class Evictions {
  private final ApiClient client;
  private final Lister<Pod> pods;
  private final PodStatusWriter reporter;
  private final EventRecorder events;

  Evictions(ApiClient client, Lister<Pod> pods, PodStatusWriter reporter, EventRecorder events) {
    this.client = client;
    this.pods = pods;
    this.reporter = reporter;
    this.events = events;
  }

  void execute(PreemptionPlan.Evict plan, Pod preemptor) {
    for (var nominee : plan.displaced()) {
      reporter.clearNomination(key(nominee.id()));
    }
    for (var victim : plan.victims()) {
      pods.get(key(victim.id())).filter(pod -> pod.uid().equals(victim.uid()))
          .filter(pod -> !pod.isDeleting()).ifPresent(pod -> evict(pod, preemptor, plan.node()));
    }
  }

  private void evict(Pod victim, Pod preemptor, String node) {
    try {
      reporter.markPreempted(victim, StateUpdater.schedulerName(preemptor)
          + ": preempting to accommodate a higher priority pod");
      client.delete(Pod.TYPE, ObjectKey.of(victim), Deletion.defaults().ifUid(victim.uid()));
      events.record(victim, EventType.NORMAL, "Preempted",
          "Preempted by pod " + preemptor.uid() + " on node " + node);
    } catch (Refusal refused) {
      // NOT_FOUND means that the victim is already gone.
      if (refused.reason() != Reason.NOT_FOUND) {
        throw refused;
      }
    }
  }

  private static ObjectKey key(PodId id) {
    return new ObjectKey(id.namespace(), id.name());
  }
}
