package dev.keelson.orchestrator.controller.stateful;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.apps.v1.StatefulSet;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import java.util.Optional;

/** Creates the PersistentVolumeClaims of a stateful set's pods, and sets their owners. */
final class ClaimKeeper {
  private final ApiClient client;
  private final EventRecorder events;
  private final Lister<PersistentVolumeClaim> claims;

  ClaimKeeper(ApiClient client, EventRecorder events, Lister<PersistentVolumeClaim> claims) {
    this.client = client;
    this.events = events;
    this.claims = claims;
  }

  private Optional<PersistentVolumeClaim> find(StatefulSet set, PersistentVolumeClaim template, int ordinal) {
    return claims.get(new ObjectKey(set.namespace(), PodIdentity.claimName(set, template, ordinal)));
  }

  /** Returns a claim that is being deleted or belongs to an earlier pod. The new pod must wait until it is gone. */
  Optional<String> staleClaim(StatefulSet set, int ordinal) {
    var pod = PodIdentity.podName(set, ordinal);
    return set.spec().volumeClaimTemplates().stream()
        .flatMap(template -> find(set, template, ordinal).stream())
        .filter(claim -> Retention.isStale(claim, pod))
        .map(PersistentVolumeClaim::name)
        .findFirst();
  }

  void createMissing(StatefulSet set, int ordinal) {
    for (var template : set.spec().volumeClaimTemplates()) {
      if (find(set, template, ordinal).isEmpty()) {
        create(set, PodIdentity.claim(set, template, ordinal), PodIdentity.podName(set, ordinal));
      }
    }
  }

  private void create(StatefulSet set, PersistentVolumeClaim claim, String pod) {
    var what = "create Claim %s Pod %s in StatefulSet %s ".formatted(claim.name(), pod, set.name());
    try {
      client.create(PersistentVolumeClaim.TYPE, claim.namespace(), claim);
      events.record(set, EventType.NORMAL, "SuccessfulCreate", what + "success");
    } catch (Refusal refusal) {
      if (refusal.reason() != Reason.ALREADY_EXISTS) {
        events.record(set, EventType.WARNING, "FailedCreate", what + "failed error: " + refusal.text());
        throw refusal;
      }
    }
  }

  /** Updates the owner references of a pod's claims according to the retention policy. */
  void syncOwners(StatefulSet set, SetPod pod, int ordinal) {
    for (var template : set.spec().volumeClaimTemplates()) {
      find(set, template, ordinal)
          .flatMap(claim -> Retention.withUpdatedOwners(set, pod.object(), !StatefulSets.hasOrdinal(set, ordinal),
              claim))
          .ifPresent(claim -> client.update(PersistentVolumeClaim.TYPE, claim));
    }
  }
}
