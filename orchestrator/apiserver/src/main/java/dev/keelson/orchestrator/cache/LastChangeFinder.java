package dev.keelson.orchestrator.cache;

import dev.keelson.orchestrator.cache.entry.Entry;
import dev.keelson.orchestrator.storage.ObjectStore;
import dev.keelson.orchestrator.storage.StoreChange;
import dev.keelson.orchestrator.storage.StoreWatch;

/**
 * Finds the revision of a resource's last change before the cache first listed it. Runs on the feed's thread. A new
 * cache knows no events before its first list, but a client that has listed the same state can start its watch from an
 * older revision. So clients need not list everything again after a restart of the server.
 *
 * <p>Existing objects carry their revision, but only the store's history shows deletions. The first revision of a
 * history may lack its deletions: etcd before 3.5.16 compacts them (etcd #18089), and a restored store has no history.
 * Therefore the history is requested from a revision whose changes are known, and never from the one after it.
 */
final class LastChangeFinder {
  /** Rounds of {@link CacheTimings#progressAgain}; a longer history means that the resource is not idle. */
  private static final int ROUNDS_MAX = 10;

  /** Limits the search: the store scans the history of all resources for it, and dozens of caches start together. */
  private static final int REVISIONS_MAX = 10_000;

  private final ObjectStore store;
  private final CacheSnapshot listed;
  private final CacheTimings cacheTimings;
  private long lastChange;
  private boolean known;

  private LastChangeFinder(ObjectStore store, CacheSnapshot listed, CacheTimings cacheTimings) {
    this.store = store;
    this.listed = listed;
    this.cacheTimings = cacheTimings;
  }

  /** Returns the revision of the last change or, if that is unknown, a later one up to the list's revision. */
  static long findRevision(CacheSnapshot listed, ObjectStore store, String prefix, CacheTimings cacheTimings)
      throws InterruptedException {
    return store.confirmsProgress()
        ? new LastChangeFinder(store, listed, cacheTimings).search(prefix)
        : listed.revision();
  }

  private long search(String prefix) throws InterruptedException {
    lastChange = Math.max(0, listed.revision() - REVISIONS_MAX);
    for (Entry entry : listed.entries()) {
      lastChange = Math.max(lastChange, entry.revision());
    }
    long begun = -1;
    // Start again after the compacted revisions.
    while (!known && begun < lastChange && lastChange < listed.revision()) {
      begun = lastChange;
      try (StoreWatch past = store.watch(prefix, Math.max(1, lastChange))) { // 0 would be the present
        observe(past);
      }
    }
    return known ? lastChange : listed.revision();
  }

  private void observe(StoreWatch past) throws InterruptedException {
    for (int round = 0; round < ROUNDS_MAX && !known; round++) {
      past.requestProgress();
      switch (past.next(cacheTimings.progressAgain()).orElse(new StoreChange.Progress(0))) {
        case StoreChange.Events(var events) -> events.forEach(event -> observe(event.revision()));
        case StoreChange.Progress(var revision) -> known = revision >= listed.revision();
        case StoreChange.Compacted(var to) -> {
          lastChange = Math.max(lastChange, to);
          return;
        }
        case StoreChange.Broken _ -> {
          return;
        }
      }
    }
  }

  private void observe(long revision) {
    if (revision > listed.revision()) {
      known = true; // everything up to the list has been received
    } else {
      lastChange = revision;
    }
  }
}
