package dev.keelson.orchestrator.controller.volume;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.controller.pods.OwnerReferences;
import dev.keelson.orchestrator.controller.pods.Pods;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.Volume;
import dev.keelson.orchestrator.types.meta.v1.ObjectMeta;
import java.util.List;

/** Creates the claims of ephemeral volumes, owned by their pods. Runs on ControlLoop workers. */
public final class EphemeralVolumeController implements Controller {
  private final ApiClient client;
  private final EventRecorder events;
  private final Lister<Pod> pods;
  private final Lister<PersistentVolumeClaim> claims;

  public EphemeralVolumeController(ControllerContext context) {
    client = context.client();
    events = context.events();
    pods = context.informers().of(Pod.TYPE);
    claims = context.informers().of(PersistentVolumeClaim.TYPE);
  }

  @Override
  public String name() {
    return "ephemeral-volume";
  }

  @Override
  public void watch(Sources sources) {
    sources.on(Pod.TYPE, (_, after) ->
        after.filter(pod -> pod.spec().volumes().stream().anyMatch(Volume::hasEphemeral))
            .map(ObjectKey::of).ifPresent(sources::enqueue));
    // A claim that was deleted while its pod exists is created again.
    sources.on(PersistentVolumeClaim.TYPE, (before, after) -> {
      if (after.isEmpty()) {
        before.ifPresent(claim -> claim.controller()
            .filter(owner -> owner.kind().equals("Pod"))
            .ifPresent(owner -> sources.enqueue(
                new ObjectKey(claim.namespace(), owner.name()))));
      }
    });
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    pods.get(key).filter(Pods::isActive).ifPresent(pod ->
        pod.spec().volumes().stream().filter(Volume::hasEphemeral)
            .forEach(volume -> ensureClaim(pod, volume)));
    return Outcome.SETTLED;
  }

  private void ensureClaim(Pod pod, Volume volume) {
    var key = new ObjectKey(pod.namespace(), pod.name() + "-" + volume.name());
    var known = claims.get(key);
    try {
      if (known.isEmpty()) {
        client.create(PersistentVolumeClaim.TYPE, key.namespace(), claim(pod, key, volume));
      } else if (!OwnerReferences.controllerUid(known.get()).equals(pod.uid())) {
        recordEvent(pod, volume, "PVC %s was not created for pod %s (pod is not owner)"
            .formatted(key, ObjectKey.of(pod)));
      }
    } catch (Refusal refusal) {
      // If another client has created it, the next pass will check that.
      if (refusal.reason() != Reason.ALREADY_EXISTS) {
        recordEvent(pod, volume, refusal.text());
        throw refusal;
      }
    }
  }

  private void recordEvent(Pod pod, Volume volume, String cause) {
    events.record(pod, EventType.WARNING, "FailedBinding", "ephemeral volume " + volume.name() + ": " + cause);
  }

  private static PersistentVolumeClaim claim(Pod pod, ObjectKey key, Volume volume) {
    var template = volume.ephemeral().volumeClaimTemplate();
    return PersistentVolumeClaim.empty()
        .setMetadata(ObjectMeta.empty().setName(key.name()).setNamespace(key.namespace())
            .setLabels(template.metadata().labels()).setAnnotations(template.metadata().annotations())
            .setOwnerReferences(List.of(OwnerReferences.controlledBy(pod))))
        .setSpec(template.spec().copy());
  }
}
