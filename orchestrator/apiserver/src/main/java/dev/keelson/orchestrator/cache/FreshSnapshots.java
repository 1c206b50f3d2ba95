package dev.keelson.orchestrator.cache;

import dev.keelson.orchestrator.cache.query.ReadPoint;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.storage.ObjectStore;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Provides a snapshot that is recent enough for a reader: from the cache when it has reached the revision, or from the
 * store. Thread-safe; it runs on the reader's thread.
 */
final class FreshSnapshots {
  private final ObjectStore store;
  private final String prefix;
  private final StorePages pages;
  private final Feed feed;
  private final CacheTimings cacheTimings;
  private final AtomicReference<Optional<Boolean>> confirms = new AtomicReference<>(Optional.empty());

  FreshSnapshots(ObjectStore store, String prefix, StorePages pages, Feed feed, CacheTimings cacheTimings) {
    this.store = store;
    this.prefix = prefix;
    this.pages = pages;
    this.feed = feed;
    this.cacheTimings = cacheTimings;
  }

  /** Returns a snapshot for any read point except {@link ReadPoint.Exactly}, which cannot be awaited. */
  CacheSnapshot snapshot(ReadPoint at) {
    return switch (at) {
      case ReadPoint.Any _ -> any();
      case ReadPoint.Latest _ -> latest();
      case ReadPoint.NotBefore(var revision) -> notBefore(revision);
      case ReadPoint.Exactly(var revision) ->
          throw new IllegalArgumentException("cannot wait for the exact revision " + revision);
    };
  }

  /** Returns the cached state, however old. */
  CacheSnapshot any() {
    feed.start();
    return await(0, Limits.FIRST_LIST_TIMEOUT).orElseThrow(CacheRefusals::notReady);
  }

  /** Returns a snapshot with every write that was acknowledged before this call. */
  CacheSnapshot latest() {
    long cached = feed.latest().now().map(CacheSnapshot::revision).orElse(0L);
    long head = store.currentRevision();
    // A cache is ahead only of a store that was restored, until the feed has noticed that.
    return cached > head ? fromStore() : catchUp(head).orElseGet(this::fromStore);
  }

  /** Returns a snapshot at {@code revision} or later. */
  CacheSnapshot notBefore(long revision) {
    Optional<CacheSnapshot> reached = catchUp(revision);
    if (reached.isPresent()) {
      return reached.get();
    }
    long head = store.currentRevision();
    if (head < revision) {
      throw CacheRefusals.tooLarge(revision, head);
    }
    return fromStore();
  }

  private Optional<CacheSnapshot> catchUp(long revision) {
    if (any().revision() >= revision) {
      return feed.latest().now();
    }
    if (!confirmsProgress()) {
      return await(revision, cacheTimings.progressAgain());
    }
    long attempts = cacheTimings.freshnessMax().dividedBy(cacheTimings.progressAgain());
    Optional<CacheSnapshot> reached = Optional.empty();
    for (long attempt = 0; attempt < attempts && reached.isEmpty(); attempt++) {
      feed.requestProgress();
      reached = await(revision, cacheTimings.progressAgain());
    }
    return reached;
  }

  /** Lists from the store, if etcd's progress notifications are unreliable or the cache cannot keep up. */
  private CacheSnapshot fromStore() {
    return pages.readAll(prefix).orElseThrow(CacheRefusals::listTooOld);
  }

  private Optional<CacheSnapshot> await(long revision, Duration timeout) {
    try {
      return feed.latest().await(revision, timeout);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      throw Refusals.timeout("Timeout: the request was canceled", 0);
    }
  }

  private boolean confirmsProgress() {
    Optional<Boolean> known = confirms.get();
    if (known.isEmpty()) {
      known = Optional.of(store.confirmsProgress());
      confirms.set(known);
    }
    return known.get();
  }
}
