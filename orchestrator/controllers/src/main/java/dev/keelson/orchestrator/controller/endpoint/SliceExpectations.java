package dev.keelson.orchestrator.controller.endpoint;

import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.discovery.v1.EndpointSlice;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Tracks slices that were written and are not in the cache yet. Until then, the cached slices of their owner are
 * outdated, and using them would create slices twice. Thread-safe across owners, and only one controller worker at a
 * time handles an owner.
 */
final class SliceExpectations {
  /** The time after which a write is no longer awaited. */
  private static final Duration TIMEOUT = Duration.ofSeconds(30);

  private record PendingWrite(long version, Instant since) {}

  private final Lister<EndpointSlice> slices;
  private final InstantSource clock;
  private final Map<ObjectKey, Map<ObjectKey, PendingWrite>> byOwner = new ConcurrentHashMap<>();

  SliceExpectations(Lister<EndpointSlice> slices, InstantSource clock) {
    this.slices = slices;
    this.clock = clock;
  }

  void expect(ObjectKey owner, EndpointSlice written) {
    byOwner.computeIfAbsent(owner, _ -> new ConcurrentHashMap<>())
        .put(ObjectKey.of(written), new PendingWrite(version(written), clock.instant()));
  }

  /** Stops waiting for a deleted slice. */
  void forget(ObjectKey owner, ObjectKey slice) {
    byOwner.computeIfPresent(owner, (_, pending) -> {
      pending.remove(slice);
      return pending.isEmpty() ? null : pending;
    });
  }

  void forget(ObjectKey owner) {
    byOwner.remove(owner);
  }

  /** Whether the cache contains everything that was written for this owner. */
  boolean allObserved(ObjectKey owner) {
    var pending = byOwner.get(owner);
    if (pending == null) {
      return true;
    }
    var tooOld = clock.instant().minus(TIMEOUT);
    pending.entrySet().removeIf(each -> each.getValue().since.isBefore(tooOld)
        || slices.get(each.getKey()).filter(slice -> version(slice) >= each.getValue().version).isPresent());
    return pending.isEmpty();
  }

  /** Returns the resourceVersion as a number. It is a revision of one store, so it can be compared. */
  private static long version(EndpointSlice slice) {
    return Long.parseLong(slice.metadata().resourceVersion());
  }
}
