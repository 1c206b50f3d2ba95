package dev.keelson.orchestrator.controller.device;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.Controller;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Sources;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.pod.PodClaims;
import dev.keelson.orchestrator.pod.PodPhases;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.resource.v1.ResourceClaim;
import dev.keelson.orchestrator.types.resource.v1.ResourceClaimConsumerReference;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Removes finished pods from ResourceClaims, and deallocates unused claims. Runs on ControlLoop workers. */
public final class ClaimReleaseController implements Controller {
  /** The scheduler adds this finalizer before it allocates. Another component allocated any claim without it. */
  private static final String FINALIZER = "resource.kubernetes.io/delete-protection";
  /** The polling interval for a consumer that is not in the cache, whose deletion may never be observed. */
  private static final Duration RECHECK = Duration.ofSeconds(30);

  private final ApiClient client;
  private final Lister<Pod> pods;
  private final Lister<ResourceClaim> claims;

  public ClaimReleaseController(ControllerContext context) {
    client = context.client();
    pods = context.informers().of(Pod.TYPE);
    claims = context.informers().of(ResourceClaim.TYPE);
  }

  @Override
  public String name() {
    return "resourceclaim-release";
  }

  @Override
  public void watch(Sources sources) {
    sources.onEach(ResourceClaim.TYPE);
    sources.on(Pod.TYPE, pod -> !PodClaims.hasClaims(pod) ? Stream.empty()
        : Stream.concat(PodClaims.names(pod).values().stream().map(name -> keyInNamespaceOf(pod, name)),
            claims.controlledBy(pod.uid()).stream().map(ObjectKey::of)));
  }

  @Override
  public Outcome reconcile(ObjectKey key) {
    var claim = claims.get(key);
    if (claim.isEmpty()) {
      return Outcome.SETTLED;
    }
    var consumers = claim.get().status().reservedFor().stream()
        .filter(consumer -> !isPod(consumer) || isActive(claim.get(), consumer)).toList();
    release(claim.get(), consumers);
    if (consumers.isEmpty() && !claim.get().isDeleting() && isOwnedByFinishedPod(claim.get())) {
      client.deleteIfExists(ResourceClaim.TYPE, key, Deletion.defaults().ifUid(claim.get().uid()));
    }
    return consumers.stream()
        .anyMatch(consumer -> isPod(consumer) && cached(claim.get(), consumer.name(), consumer.uid()).isEmpty())
        ? Outcome.checkAgainAfter(RECHECK) : Outcome.SETTLED;
  }

  /** Updates the consumers. Each write has a resourceVersion precondition, so no concurrent reservation is lost. */
  private void release(ResourceClaim cached, List<ResourceClaimConsumerReference> consumers) {
    var claim = cached.copy();
    var status = claim.editStatus();
    boolean lostConsumers = consumers.size() < status.reservedFor().size();
    // A claim that is allocated but was never reserved may be waiting for the binding of its pod.
    boolean free = consumers.isEmpty() && claim.metadata().finalizers().contains(FINALIZER)
        && (lostConsumers || claim.isDeleting());
    if (lostConsumers || (free && status.hasAllocation())) {
      status.setReservedFor(consumers);
      if (free) {
        status.removeAllocation();
      }
      claim = client.updateStatus(ResourceClaim.TYPE, claim);
    }
    if (free) {
      claim.metadata().finalizers().removeIf(FINALIZER::equals);
      claim.metadata().omitEmpty();
      client.update(ResourceClaim.TYPE, claim);
    }
  }

  private static boolean isPod(ResourceClaimConsumerReference consumer) {
    return consumer.apiGroup().isEmpty() && consumer.resource().equals("pods");
  }

  /** Whether the pod is active. Asks the server if needed, since the scheduler may see a pod before this cache. */
  private boolean isActive(ResourceClaim claim, ResourceClaimConsumerReference consumer) {
    return cached(claim, consumer.name(), consumer.uid())
        .or(() -> client.find(Pod.TYPE, keyInNamespaceOf(claim, consumer.name()))
            .filter(pod -> pod.uid().equals(consumer.uid())))
        .filter(pod -> !isFinished(pod)).isPresent();
  }

  /** False if the pod no longer exists: the garbage collector then deletes the claim. */
  private boolean isOwnedByFinishedPod(ResourceClaim claim) {
    return claim.controller().flatMap(owner -> cached(claim, owner.name(), owner.uid()))
        .filter(ClaimReleaseController::isFinished).isPresent();
  }

  private Optional<Pod> cached(ResourceClaim claim, String podName, String podUid) {
    return pods.get(keyInNamespaceOf(claim, podName)).filter(pod -> pod.uid().equals(podUid));
  }

  private static boolean isFinished(Pod pod) {
    return PodPhases.isTerminal(pod) || (pod.isDeleting() && pod.spec().nodeName().isEmpty());
  }

  private static ObjectKey keyInNamespaceOf(ApiObject object, String name) {
    return new ObjectKey(object.namespace(), name);
  }
}
