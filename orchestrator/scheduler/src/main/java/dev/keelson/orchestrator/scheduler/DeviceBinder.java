package dev.keelson.orchestrator.scheduler;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.scheduler.ClaimWriter.Outcome;
import dev.keelson.orchestrator.scheduler.ClaimWriter.Write;
import dev.keelson.orchestrator.scheduler.plugin.device.BindingConditions;
import dev.keelson.orchestrator.scheduler.plugin.device.PodClaims;
import dev.keelson.orchestrator.scheduler.plugin.device.PodClaims.Reservation;
import dev.keelson.orchestrator.scheduler.snapshot.NodeInfo;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.resource.v1.ResourceClaim;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Allocates and reserves the claims of a pod before the pod is bound, and waits for the binding conditions of their
 * devices. Devices count as allocated from the decision until the informer shows its outcome. The worker "scheduler"
 * owns all state; the requests that it returns run on other threads.
 */
final class DeviceBinder {
  /** How long a write with an unknown outcome may still take effect: longer than the API server's request timeout. */
  private static final Duration UNKNOWN_WRITE_TIMEOUT = Duration.ofSeconds(70);

  private final ApiClient client;
  private final InstantSource clock;
  private final CachedDevices devices;
  private final ClaimWriter writer;
  private final List<AssumedWrite> assumedWrites = new ArrayList<>();
  private final List<Wait> waits = new ArrayList<>();

  /** Whether the informer is known to have all allocations, except the assumed ones. */
  private boolean current;

  /** An allocation that has been sent, and is still assumed. */
  private record AssumedWrite(Write write, Instant sent) {}

  /** A pod that is assumed on a node. */
  record Assignment(PodInfo pod, Pod object, NodeInfo node) {}

  private record Wait(Assignment assignment, List<Write> writes, Instant end) {}

  /**
   * The result of a pod's wait for its devices.
   *
   * @param abandoned claims whose devices were not prepared in time
   */
  record WaitResult(Assignment assignment, boolean ready, List<ResourceClaim> abandoned) {}

  DeviceBinder(ApiClient client, InstantSource clock, CachedDevices devices) {
    this.client = client;
    this.clock = clock;
    this.devices = devices;
    this.writer = new ClaimWriter(client, clock);
  }

  /**
   * Whether devices can be allocated. The informer may lag behind what the previous leader has written, so it is
   * compared with the server once.
   */
  boolean isCurrent() {
    current = current || (devices.isSynced() && client.list(ResourceClaim.TYPE, Selection.ALL)
        .stream().filter(claim -> claim.status().hasAllocation()).allMatch(claim -> devices.current(claim)
            .filter(cached -> ClaimWriter.version(cached) >= ClaimWriter.version(claim)
                || cached.status().allocation().equals(claim.status().allocation()))
            .isPresent()));
    return current;
  }

  /** Assumes the allocations, and returns the request that writes them. Its result goes to {@link #startWaiting}. */
  Supplier<List<Write>> assumeAllocations(PodInfo pod, List<Reservation> reservations) {
    reservations.forEach(each -> each.allocation().ifPresent(allocation -> devices.assume(each.claim(), allocation)));
    return () -> writer.reserve(pod, reservations);
  }

  Runnable deallocation(ResourceClaim claim, PodInfo pod) {
    return () -> writer.deallocate(claim, pod);
  }

  void startWaiting(Assignment assignment, List<Write> writes, Duration timeout) {
    var now = clock.instant();
    writes.stream().filter(write -> write.reservation().allocation().isPresent())
        .forEach(write -> assumedWrites.add(new AssumedWrite(write, now)));
    waits.add(new Wait(assignment, writes, now.plus(timeout)));
  }

  /** When the first wait times out. */
  Optional<Instant> nextTimeout() {
    return waits.stream().map(Wait::end).min(Comparator.naturalOrder());
  }

  /** Forgets the allocations whose outcome the informer shows. Returns whether that has freed devices. */
  boolean forgetObserved() {
    boolean freed = false;
    for (var each = assumedWrites.iterator(); each.hasNext(); ) {
      var entry = each.next();
      var claim = entry.write().reservation().claim();
      var cached = devices.current(claim);
      boolean seen = cached.isEmpty() || ClaimWriter.version(cached.get()) >= entry.write().version();
      boolean lost = entry.write().outcome() == Outcome.UNKNOWN
          && clock.instant().isAfter(entry.sent().plus(UNKNOWN_WRITE_TIMEOUT));
      if (seen || lost) {
        each.remove();
        devices.forget(claim);
        current &= seen;
        freed |= cached.filter(object -> object.status().hasAllocation()).isEmpty();
      }
    }
    return freed;
  }

  /** Ends and returns the waits that have succeeded, failed or timed out. */
  List<WaitResult> pollFinished() {
    if (waits.isEmpty()) {
      return List.of();
    }
    var finished = new ArrayList<WaitResult>();
    waits.removeIf(wait -> resultOf(wait).map(finished::add).orElse(false));
    return List.copyOf(finished);
  }

  private Optional<WaitResult> resultOf(Wait wait) {
    var pod = wait.assignment().pod();
    var states = wait.writes().stream().map(write -> state(write, pod)).toList();
    if (!states.contains(BindingConditions.PENDING) || states.contains(BindingConditions.FAILED)) {
      return Optional.of(new WaitResult(wait.assignment(), !states.contains(BindingConditions.FAILED), List.of()));
    }
    if (clock.instant().isBefore(wait.end())) {
      return Optional.empty();
    }
    return Optional.of(new WaitResult(wait.assignment(), false, wait.writes().stream()
        .flatMap(write -> devices.current(write.reservation().claim()).stream())
        .filter(claim -> BindingConditions.of(claim) != BindingConditions.MET && PodClaims.isOnlyFor(claim, pod))
        .toList()));
  }

  private BindingConditions state(Write write, PodInfo pod) {
    var cached = devices.current(write.reservation().claim());
    if (write.outcome() != Outcome.WRITTEN || cached.isEmpty()) {
      return BindingConditions.FAILED;
    }
    if (ClaimWriter.version(cached.get()) < write.version()) {
      return BindingConditions.PENDING;
    }
    return PodClaims.isReservedFor(cached.get(), pod) ? BindingConditions.of(cached.get()) : BindingConditions.FAILED;
  }
}
