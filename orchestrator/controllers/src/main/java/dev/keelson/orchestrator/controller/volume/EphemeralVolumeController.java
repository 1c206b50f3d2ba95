package dev.keelson.orchestrator.controller.volume;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.client.informer.Indexer;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.controller.pods.OwnerReferences;
import dev.keelson.orchestrator.controller.pods.Pods;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.pod.PodPhase;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;

/** Creates the claims of ephemeral volumes. They are deleted with their pod, which owns them. */
public final class EphemeralVolumeController implements Controller {
  private final ApiClient client;
  private final EventRecorder events;
  private final Indexer pods;
  private final Indexer claims;

  public EphemeralVolumeController(ControllerContext context) {
    client = context.client();
    events = context.events();
    pods = context.informers().of(ResourceTypes.PODS);
    claims = context.informers().of(ResourceTypes.PERSISTENT_VOLUME_CLAIMS);
  }

  @Override
  public String name() {
    return "ephemeral-volume";
  }

  @Override
  public void watch(Sources sources) {
    sources.on(ResourceTypes.PODS, (_, after) ->
        after.filter(pod -> pod.path("spec").path("volumes").valueStream().anyMatch(each -> each.has("ephemeral")))
            .map(ObjectKey::of).ifPresent(sources::wake));
    // A claim that was deleted while its pod exists is created again.
    sources.on(ResourceTypes.PERSISTENT_VOLUME_CLAIMS, (before, after) -> {
      if (after.isEmpty()) {
        before.ifPresent(claim -> OwnerReferences.controller(claim)
            .filter(owner -> owner.path("kind").asText().equals("Pod"))
            .ifPresent(owner -> sources.wake(
                new ObjectKey(Metadata.namespace(claim), owner.path("name").asText()))));
      }
    });
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    pods.get(key).filter(pod -> !Pods.isDeleting(pod) && !PodPhase.isEnded(pod)).ifPresent(pod ->
        pod.path("spec").path("volumes").valueStream().filter(volume -> volume.has("ephemeral"))
            .forEach(volume -> provide(pod, volume)));
    return Outcome.SETTLED;
  }

  private void provide(ObjectNode pod, JsonNode volume) {
    var key = new ObjectKey(Metadata.namespace(pod), Metadata.name(pod) + "-" + volume.path("name").asText());
    var known = claims.get(key);
    try {
      if (known.isEmpty()) {
        client.create(ResourceTypes.PERSISTENT_VOLUME_CLAIMS, key.namespace(), claim(pod, key, volume));
      } else if (!isOwner(pod, known.get())) {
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

  private static boolean isOwner(ObjectNode pod, ObjectNode claim) {
    return OwnerReferences.controller(claim)
        .filter(owner -> owner.path("uid").asText().equals(Metadata.uid(pod))).isPresent();
  }

  private void recordEvent(ObjectNode pod, JsonNode volume, String why) {
    events.record(pod, EventType.WARNING, "FailedBinding",
        "ephemeral volume " + volume.path("name").asText() + ": " + why);
  }

  private static ObjectNode claim(ObjectNode pod, ObjectKey key, JsonNode volume) {
    var template = volume.path("ephemeral").path("volumeClaimTemplate");
    var claim = JsonNodeFactory.instance.objectNode();
    var metadata = claim.putObject("metadata").put("name", key.name()).put("namespace", key.namespace());
    for (var field : new String[] {"labels", "annotations"}) {
      if (template.path("metadata").has(field)) {
        metadata.set(field, template.path("metadata").path(field).deepCopy());
      }
    }
    metadata.putArray("ownerReferences").add(OwnerReferences.controlledBy(pod));
    claim.set("spec", template.path("spec").deepCopy());
    return claim;
  }
}
