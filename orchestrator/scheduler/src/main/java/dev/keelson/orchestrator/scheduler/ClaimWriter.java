package dev.keelson.orchestrator.scheduler;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.scheduler.plugin.device.PodClaims;
import dev.keelson.orchestrator.scheduler.plugin.device.PodClaims.Reservation;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.resource.v1.ResourceClaim;
import dev.keelson.orchestrator.types.resource.v1.ResourceClaimConsumerReference;
import dev.keelson.orchestrator.types.resource.v1.ResourceClaimStatus;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes allocations and reservations to ResourceClaims, each with the claim's version as a precondition. Runs on
 * AsyncRequests threads.
 */
final class ClaimWriter {
  private static final Logger LOG = LoggerFactory.getLogger(ClaimWriter.class);
  private static final String FINALIZER = "resource.kubernetes.io/delete-protection";

  /** Pods that share a claim conflict with each other. */
  private static final int ATTEMPTS_MAX = 8;

  private final ApiClient client;
  private final InstantSource clock;

  enum Outcome {
    WRITTEN,
    REFUSED,
    /** The server may have written it, or may still do so. */
    UNKNOWN
  }

  /** A reservation with its outcome, and the claim's first resourceVersion that shows the outcome. */
  record Write(Reservation reservation, Outcome outcome, long version) {}

  ClaimWriter(ApiClient client, InstantSource clock) {
    this.client = client;
    this.clock = clock;
  }

  static long version(ResourceClaim claim) {
    return Long.parseLong(claim.metadata().resourceVersion());
  }

  /** Writes the reservations in order until one fails, and returns a result for each. */
  List<Write> reserve(PodInfo pod, List<Reservation> reservations) {
    var writes = new ArrayList<Write>();
    for (var reservation : reservations) {
      writes.add(writes.isEmpty() || writes.getLast().outcome() == Outcome.WRITTEN
          ? reserve(pod, reservation) : new Write(reservation, Outcome.REFUSED, 0));
    }
    return writes;
  }

  private Write reserve(PodInfo pod, Reservation reservation) {
    var claim = reservation.claim();
    for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      boolean writing = false;
      try {
        // Only the server can confirm a reservation that the cache has.
        if (attempt > 0 || PodClaims.isReservedFor(claim, pod)) {
          claim = client.get(ResourceClaim.TYPE, ObjectKey.of(claim));
        }
        if (!isUnchangedSince(claim, reservation)) {
          break;
        }
        if (!PodClaims.isReservedFor(claim, pod)) {
          claim = reservation.allocation().isPresent() ? addFinalizer(claim) : claim;
          writing = true;
          claim = client.updateStatus(ResourceClaim.TYPE, withReservation(claim, pod, reservation));
        }
        return new Write(reservation, Outcome.WRITTEN, version(claim));
      } catch (Refusal | Unreachable failed) {
        LOG.debug("Failed to reserve ResourceClaim {}: {}", ObjectKey.of(claim), failed.getMessage());
        if (writing && !(failed instanceof Refusal refusal && refusal.code() < 500)) {
          return new Write(reservation, Outcome.UNKNOWN, version(claim) + 1);
        }
        if (!(failed instanceof Refusal refusal && refusal.reason() == Reason.CONFLICT)) {
          return new Write(reservation, Outcome.REFUSED, 0);
        }
      }
    }
    return new Write(reservation, Outcome.REFUSED, 0);
  }

  private static boolean isUnchangedSince(ResourceClaim claim, Reservation reservation) {
    return claim.uid().equals(reservation.claim().uid()) && !claim.isDeleting()
        && claim.status().allocation().equals(reservation.claim().status().allocation());
  }

  private ResourceClaim addFinalizer(ResourceClaim claim) {
    if (claim.metadata().finalizers().contains(FINALIZER)) {
      return claim;
    }
    var updated = claim.copy();
    updated.editMetadata().editFinalizers().add(FINALIZER);
    return client.update(ResourceClaim.TYPE, updated);
  }

  private ResourceClaim withReservation(ResourceClaim claim, PodInfo pod, Reservation reservation) {
    var updated = claim.copy();
    var status = updated.editStatus();
    reservation.allocation().ifPresent(allocation ->
        status.setAllocation(allocation.copy().setAllocationTimestamp(clock.instant())));
    status.editReservedFor().add(
        ResourceClaimConsumerReference.empty().setResource("pods").setName(pod.id().name()).setUid(pod.uid()));
    return updated;
  }

  /** Frees the devices of a claim, unless a binding of the pod that seemed to fail has succeeded. */
  void deallocate(ResourceClaim claim, PodInfo pod) {
    var stored = client.get(Pod.TYPE, new ObjectKey(pod.id().namespace(), pod.id().name()));
    if (stored.spec().nodeName().isEmpty()) {
      client.updateStatus(ResourceClaim.TYPE, claim.copy().setStatus(ResourceClaimStatus.empty()));
    }
  }
}
