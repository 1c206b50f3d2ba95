package dev.keelson.orchestrator.cache;

import dev.keelson.orchestrator.cache.entry.Entry;
import dev.keelson.orchestrator.cache.entry.EntryDecoder;
import dev.keelson.orchestrator.cache.query.ListQuery;
import dev.keelson.orchestrator.cache.query.Listing;
import dev.keelson.orchestrator.cache.query.ReadPoint;
import dev.keelson.orchestrator.cache.query.Selection;
import dev.keelson.orchestrator.cache.query.WatchQuery;
import dev.keelson.orchestrator.storage.ObjectStore;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Optional;

/**
 * The cached objects of one resource. Thread-safe. Reads may wait up to three seconds for a recent state, so they
 * belong on virtual threads.
 *
 * <p>The cache is filled on the first request, and kept up to date from then on. A request that cannot be served gets a
 * {@link dev.keelson.orchestrator.status.Refusal}.
 */
public final class WatchCache implements AutoCloseable {
  private static final int SAMPLE_OBJECTS = 16;
  private static final int SCAN_BYTES = 16;

  private final ObjectStore store;
  private final StorePages pages;
  private final Feed feed;
  private final FreshSnapshots freshness;
  private final ListReader lists;
  private final InstantSource time;

  /** @param prefix the resource's key prefix, ending in a slash: {@code /registry/pods/} */
  public WatchCache(ObjectStore store, String prefix, EntryDecoder decoder, InstantSource time) {
    this(store, prefix, decoder, time, CacheTimings.DEFAULT);
  }

  public WatchCache(ObjectStore store, String prefix, EntryDecoder decoder, InstantSource time,
      CacheTimings cacheTimings) {
    this(store, prefix, decoder, time, cacheTimings, true);
  }

  private WatchCache(ObjectStore store, String prefix, EntryDecoder decoder, InstantSource time,
      CacheTimings cacheTimings, boolean sameEncoding) {
    this.store = store;
    this.pages = new StorePages(store, decoder);
    this.feed = new Feed(store, prefix, pages, time, cacheTimings, sameEncoding);
    this.freshness = new FreshSnapshots(store, prefix, pages, feed, cacheTimings);
    this.lists = new ListReader(store, pages, feed, freshness);
    this.time = time;
  }

  /**
   * Creates a cache for objects that get defaults from a schema. Earlier watchers may have seen them with another
   * schema, so they have to list again even if no object has changed.
   */
  public static WatchCache withSchemaDefaults(ObjectStore store, String prefix, EntryDecoder decoder,
      InstantSource time) {
    return new WatchCache(store, prefix, decoder, time, CacheTimings.DEFAULT, false);
  }

  /** Returns one object. {@link ReadPoint.Latest} reads from the store. */
  public Optional<Entry> get(String key, ReadPoint at) {
    return switch (at) {
      case ReadPoint.Latest _, ReadPoint.Exactly _ -> latest(key);
      case ReadPoint.Any _ -> freshness.any().entries().find(key);
      case ReadPoint.NotBefore(var revision) -> freshness.notBefore(revision).entries().find(key);
    };
  }

  /** Returns an object if the cache has already reached the revision. Neither waits nor starts to fill the cache. */
  public Optional<Entry> peek(String key, long revision) {
    return feed.latest().now().filter(now -> now.revision() >= revision).flatMap(now -> now.entries().find(key));
  }

  public boolean isFilled() {
    return feed.latest().now().isPresent();
  }

  /** Whether the cache is filled, but has not reached the revision yet. */
  public boolean isBehind(long revision) {
    return feed.latest().now().filter(now -> now.revision() < revision).isPresent();
  }

  /** Lets the cache reach the revision even if its resource has not changed. Does not wait, and may have no effect. */
  public void requestProgress(long revision) {
    if (isBehind(revision)) {
      feed.requestProgress();
    }
  }

  public Listing list(ListQuery query, Selection selection) {
    return lists.list(query, selection);
  }

  /** Starts a watch. It includes all changes since the call, even if the first one is read much later. */
  public Watch watch(WatchQuery query, Selection selection) {
    int restores = feed.restores();
    return switch (query.start()) {
      case WatchQuery.Start.After(var revision) -> watchAfter(revision, query, selection, restores);
      case WatchQuery.Start.State(var at, var withEndBookmark) ->
          watchFromState(freshness.snapshot(at), withEndBookmark, query, selection, restores);
    };
  }

  /**
   * Estimates the size of a list from its first objects, without waiting. An object that is scanned but not selected
   * counts a few bytes. Returns 0 if the cache has not been filled.
   */
  public long estimateBytes(Selection selection, long objectsMax) {
    return feed.latest().now().map(now -> {
      long count = now.entries().count(selection.prefix(), selection.prefix());
      var entries = now.entries().from(selection.prefix(), selection.prefix()).iterator();
      int sampled = 0;
      long bytes = 0;
      for (; sampled < SAMPLE_OBJECTS && entries.hasNext(); sampled++) {
        var entry = entries.next();
        bytes += selection.selects(entry) ? entry.length() : SCAN_BYTES;
      }
      return sampled == 0 ? 0 : Math.min(count, objectsMax) * bytes / sampled;
    }).orElse(0L);
  }

  public int watcherCount() {
    return feed.watcherCount();
  }

  /** Ends all watches. */
  @Override
  public void close() {
    feed.close();
  }

  private Optional<Entry> latest(String key) {
    return store.get(key).object().flatMap(stored -> {
      Optional<Entry> cached = feed.latest().now().flatMap(now -> now.entries().find(key));
      return cached.filter(entry -> entry.revision() == stored.revision()).or(() -> pages.decodeOrSkip(stored));
    });
  }

  private Watch watchAfter(long revision, WatchQuery query, Selection selection, int restores) {
    if (freshness.any().revision() < revision) {
      long head = store.currentRevision();
      if (head < revision) {
        throw CacheRefusals.watchTooNew(revision, head);
      }
    }
    var position = feed.position(selection, revision, restores);
    return requireHistory(revision, new Watch(feed, position, time, query, Collections.emptyIterator(),
        Optional.empty()));
  }

  private Watch watchFromState(CacheSnapshot snapshot, boolean withEndBookmark, WatchQuery query, Selection selection,
      int restores) {
    Optional<WatchItem.Bookmark> end = withEndBookmark
        ? Optional.of(new WatchItem.Bookmark(snapshot.revision(), true))
        : Optional.empty();
    var position = feed.position(selection, snapshot.revision(), restores);
    return requireHistory(snapshot.revision(), new Watch(feed, position, time, query,
        selection.candidates(snapshot.entries(), selection.prefix()).iterator(), end));
  }

  /** Rejects the watch if the ring no longer has all events after its revision. */
  private Watch requireHistory(long revision, Watch watch) {
    long oldest = feed.ring().floor();
    if (revision < oldest) {
      watch.close();
      throw CacheRefusals.watchTooOld(revision, oldest);
    }
    return watch;
  }
}
