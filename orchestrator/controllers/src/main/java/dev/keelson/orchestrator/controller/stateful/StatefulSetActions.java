package dev.keelson.orchestrator.controller.stateful;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.controller.history.RevisionData;
import dev.keelson.orchestrator.controller.history.RevisionKeeper.Revisions;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.apps.v1.StatefulSet;
import dev.keelson.orchestrator.types.core.v1.Pod;

/** Executes the actions of a {@link SetPlan}. Thread-safe, because the actions of a batch run concurrently. */
final class StatefulSetActions {
  private final ApiClient client;
  private final EventRecorder events;
  private final ClaimKeeper claims;

  StatefulSetActions(ApiClient client, EventRecorder events, ClaimKeeper claims) {
    this.client = client;
    this.events = events;
    this.claims = claims;
  }

  void execute(StatefulSet set, SetPlan.Action action, Revisions revisions) {
    switch (action) {
      case SetPlan.Action.Create(var ordinal, var revision) -> create(set, ordinal, revision, revisions);
      case SetPlan.Action.Recreate(var pod) -> {
        recordRecreation(set, pod);
        delete(set, pod);
      }
      case SetPlan.Action.Condemn(var pod) -> {
        SetPod.ordinal(set.name(), pod.name()).ifPresent(ordinal -> claims.syncOwners(set, pod, ordinal));
        delete(set, pod);
      }
      case SetPlan.Action.Replace(var pod) -> delete(set, pod);
      case SetPlan.Action.EnsureClaims(var _, var ordinal) -> claims.createMissing(set, ordinal);
      case SetPlan.Action.SyncClaimOwners(var pod, var ordinal) -> claims.syncOwners(set, pod, ordinal);
      case SetPlan.Action.Relabel(var pod) -> relabel(set, pod);
    }
  }

  private void recordRecreation(StatefulSet set, SetPod pod) {
    var path = set.namespace() + "/" + set.name();
    if (pod.hasFailed()) {
      events.record(set, EventType.WARNING, "RecreatingFailedPod",
          "StatefulSet %s is recreating failed Pod %s".formatted(path, pod.name()));
    } else {
      events.record(set, EventType.NORMAL, "RecreatingTerminatedPod",
          "StatefulSet %s is recreating terminated Pod %s".formatted(path, pod.name()));
    }
  }

  /** Creates the claims and then the pod, which could not be scheduled without them. */
  private void create(StatefulSet set, int ordinal, String revision, Revisions revisions) {
    var stale = claims.staleClaim(set, ordinal);
    if (stale.isPresent()) {
      var refusal = new Refusal(Reason.CONFLICT, "pvc " + stale.get() + " is being deleted");
      recordFailure(set, "create", PodIdentity.podName(set, ordinal), refusal);
      throw refusal;
    }
    claims.createMissing(set, ordinal);
    var source = revisions.all().stream()
        .filter(known -> known.name().equals(revision))
        .findFirst()
        .orElse(revisions.newest());
    var pod = PodIdentity.pod(set, ordinal, RevisionData.template(source), source.name());
    try {
      client.create(Pod.TYPE, pod.namespace(), pod);
      recordEvent(set, "create", pod.name());
    } catch (Refusal refusal) {
      // The next pass finds out whether the cache was stale or another pod has the name.
      if (refusal.reason() != Reason.ALREADY_EXISTS) {
        recordFailure(set, "create", pod.name(), refusal);
      }
      throw refusal;
    }
  }

  private void delete(StatefulSet set, SetPod pod) {
    try {
      if (client.deleteIfExists(Pod.TYPE, ObjectKey.of(pod.object()),
          Deletion.background().ifUid(pod.object().uid()))) {
        recordEvent(set, "delete", pod.name());
      }
    } catch (Refusal refusal) {
      recordFailure(set, "delete", pod.name(), refusal);
      throw refusal;
    }
  }

  private void relabel(StatefulSet set, SetPod pod) {
    var patch = Pod.empty();
    var metadata = patch.editMetadata().setUid(pod.object().uid());
    SetPod.ordinal(set.name(), pod.name())
        .ifPresent(ordinal -> PodIdentity.putLabels(metadata.editLabels(), pod.name(), ordinal));
    client.patch(Pod.TYPE, ObjectKey.of(pod.object()), Patch.merge(patch));
  }

  private void recordEvent(StatefulSet set, String verb, String pod) {
    events.record(set, EventType.NORMAL, reason("Successful", verb),
        "%s Pod %s in StatefulSet %s successful".formatted(verb, pod, set.name()));
  }

  private void recordFailure(StatefulSet set, String verb, String pod, Refusal refusal) {
    events.record(set, EventType.WARNING, reason("Failed", verb),
        "%s Pod %s in StatefulSet %s failed error: %s".formatted(verb, pod, set.name(), refusal.text()));
  }

  private static String reason(String outcome, String verb) {
    return outcome + (verb.equals("create") ? "Create" : "Delete");
  }
}
