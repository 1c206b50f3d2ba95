package dev.keelson.orchestrator.cache;

import java.lang.ref.SoftReference;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * The last few snapshots from which a first page was read, so that the next pages need not be read from the store. Any
 * thread.
 *
 * <p>They may contain versions that nothing else needs, so they are released when memory is short; the store still has
 * them.
 */
final class Moments {
  private final ConcurrentSkipListMap<Long, SoftReference<Moment>> kept = new ConcurrentSkipListMap<>();

  void keep(Moment moment) {
    kept.put(moment.revision(), new SoftReference<>(moment));
    while (kept.size() > Limits.MOMENTS_KEPT_MAX) {
      kept.pollFirstEntry();
    }
  }

  void clear() {
    kept.clear();
  }

  Optional<Moment> find(long revision) {
    SoftReference<Moment> found = kept.get(revision);
    return found == null ? Optional.empty() : Optional.ofNullable(found.get());
  }
}
