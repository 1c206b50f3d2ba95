package dev.keelson.orchestrator.controller.device;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.informer.Indexer;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.controller.pods.OwnerReferences;
import dev.keelson.orchestrator.controller.pods.Pods;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.pod.PodClaims;
import dev.keelson.orchestrator.pod.PodPhase;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Removes finished pods from the consumers of a claim, and frees its devices after the last one. */
public final class ClaimReleaseController implements Controller {
  /** The scheduler adds it before it allocates. A claim without it was allocated by somebody else. */
  private static final String FINALIZER = "resource.kubernetes.io/delete-protection";
  /** For a consumer that the cache does not have: it may never see that pod, and so not its end. */
  private static final Duration RECHECK = Duration.ofSeconds(30);

  private final ApiClient client;
  private final Indexer pods;
  private final Indexer claims;

  public ClaimReleaseController(ControllerContext context) {
    client = context.client();
    pods = context.informers().of(ResourceTypes.PODS);
    claims = context.informers().of(ResourceTypes.RESOURCE_CLAIMS);
  }

  @Override
  public String name() {
    return "resourceclaim-release";
  }

  @Override
  public void watch(Sources sources) {
    sources.onEach(ResourceTypes.RESOURCE_CLAIMS);
    sources.on(ResourceTypes.PODS, pod -> !PodClaims.any(pod) ? Stream.empty()
        : Stream.concat(PodClaims.names(pod).values().stream().map(name -> beside(pod, name)),
            claims.controlledBy(Metadata.uid(pod)).stream().map(ObjectKey::of)));
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    var claim = claims.get(key);
    if (claim.isEmpty()) {
      return Outcome.SETTLED;
    }
    var consumers = claim.get().path("status").path("reservedFor").valueStream()
        .filter(consumer -> !isPod(consumer) || isActive(claim.get(), consumer)).toList();
    release(claim.get(), consumers);
    if (consumers.isEmpty() && !Metadata.isDeleting(claim.get()) && isOfFinishedPod(claim.get())) {
      client.deleteIfThere(ResourceTypes.RESOURCE_CLAIMS, key, Deletion.usual().ifUid(Metadata.uid(claim.get())));
    }
    return consumers.stream().anyMatch(consumer -> isPod(consumer) && cached(claim.get(), consumer).isEmpty())
        ? Outcome.checkAgainAfter(RECHECK) : Outcome.SETTLED;
  }

  /** Each write names the version that was decided on, so a reservation that came in between is never lost. */
  private void release(ObjectNode cached, List<JsonNode> consumers) {
    var claim = cached.deepCopy();
    var status = claim.withObjectProperty("status");
    boolean lostConsumers = consumers.size() < status.path("reservedFor").size();
    // A claim that is allocated but was never reserved may be waiting for the binding of its pod.
    boolean free = consumers.isEmpty() && Metadata.finalizers(claim).contains(FINALIZER)
        && (lostConsumers || Metadata.isDeleting(claim));
    if (lostConsumers || (free && status.has("allocation"))) {
      status.putArray("reservedFor").addAll(consumers);
      if (free) {
        status.remove("allocation");
      }
      claim = client.updateStatus(ResourceTypes.RESOURCE_CLAIMS, claim);
    }
    if (free) {
      Metadata.finalizers(claim, Metadata.finalizers(claim).stream().filter(name -> !name.equals(FINALIZER)).toList());
      client.update(ResourceTypes.RESOURCE_CLAIMS, claim);
    }
  }

  private static boolean isPod(JsonNode consumer) {
    return consumer.path("apiGroup").asText("").isEmpty() && consumer.path("resource").asText().equals("pods");
  }

  /** The scheduler may know a pod before this cache does, so the server is asked before devices are taken away. */
  private boolean isActive(ObjectNode claim, JsonNode consumer) {
    return cached(claim, consumer)
        .or(() -> client.find(ResourceTypes.PODS, beside(claim, consumer.path("name").asText()))
            .filter(pod -> isMeant(pod, consumer)))
        .filter(pod -> !isFinished(pod)).isPresent();
  }

  /** The garbage collector deletes the claims of pods that no longer exist. */
  private boolean isOfFinishedPod(ObjectNode claim) {
    return OwnerReferences.controller(claim).flatMap(owner -> cached(claim, owner))
        .filter(ClaimReleaseController::isFinished).isPresent();
  }

  private Optional<ObjectNode> cached(ObjectNode claim, JsonNode reference) {
    return pods.get(beside(claim, reference.path("name").asText())).filter(pod -> isMeant(pod, reference));
  }

  private static boolean isMeant(ObjectNode pod, JsonNode reference) {
    return Metadata.uid(pod).equals(reference.path("uid").asText());
  }

  private static boolean isFinished(ObjectNode pod) {
    return PodPhase.isEnded(pod) || (Metadata.isDeleting(pod) && Pods.nodeName(pod).isEmpty());
  }

  private static ObjectKey beside(ObjectNode object, String name) {
    return new ObjectKey(Metadata.namespace(object), name);
  }
}
