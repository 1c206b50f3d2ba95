package dev.keelson.orchestrator.cache;

import dev.keelson.orchestrator.storage.Compactor;
import java.lang.ref.SoftReference;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * The last few snapshots from which a first page was read, so that the next pages need not be read from the store.
 * Thread-safe.
 *
 * <p>They may contain versions that nothing else needs, so they are released when memory is short; the store still has
 * them. They expire before the store can compact their revision, so that the store decides when a continue token is too
 * old.
 */
final class RecentSnapshots {
  private record Kept(SoftReference<CacheSnapshot> snapshot, Instant expiry) {}

  private final ConcurrentSkipListMap<Long, Kept> kept = new ConcurrentSkipListMap<>();
  private final InstantSource time;

  RecentSnapshots(InstantSource time) {
    this.time = time;
  }

  void keep(CacheSnapshot snapshot) {
    kept.put(snapshot.revision(), new Kept(new SoftReference<>(snapshot), time.instant().plus(Compactor.INTERVAL)));
    while (kept.size() > Limits.SNAPSHOTS_KEPT_MAX) {
      kept.pollFirstEntry();
    }
  }

  void clear() {
    kept.clear();
  }

  Optional<CacheSnapshot> find(long revision) {
    return Optional.ofNullable(kept.get(revision)).filter(found -> time.instant().isBefore(found.expiry()))
        .map(found -> found.snapshot().get());
  }
}
