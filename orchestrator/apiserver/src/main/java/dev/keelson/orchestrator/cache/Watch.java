package dev.keelson.orchestrator.cache;

import dev.keelson.orchestrator.cache.entry.Entry;
import dev.keelson.orchestrator.cache.query.WatchQuery;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.stream.StreamSupport;

/**
 * One client's watch. Only the thread that serves the client calls {@link #next}; any thread may close it.
 *
 * <p>Events are not queued: it reads the ring when its client can receive more. If it falls behind the oldest event of
 * the ring, it ends, and the client continues from the last revision that it has seen, or lists again.
 */
public final class Watch implements AutoCloseable {
  private final Feed feed;
  private final WatcherPosition position;
  private final InstantSource time;
  private final WatchQuery query;
  private final Instant end;
  private final Iterator<Entry> initialObjects;
  private Optional<WatchItem.Bookmark> endOfState;
  private Instant nextBookmark;

  /**
   * @param initialObjects the initial events
   * @param endOfState the bookmark that follows the initial events
   */
  Watch(Feed feed, WatcherPosition position, InstantSource time, WatchQuery query, Iterator<Entry> initialObjects,
      Optional<WatchItem.Bookmark> endOfState) {
    this.feed = feed;
    this.position = position;
    this.time = time;
    this.query = query;
    this.initialObjects = StreamSupport.stream(Spliterators.spliteratorUnknownSize(initialObjects, Spliterator.ORDERED),
        false).filter(position.selection()::selects).iterator();
    this.endOfState = endOfState;
    this.end = time.instant().plus(query.timeout());
    this.nextBookmark = nextBookmark(time.instant(), end);
    feed.add(position);
  }

  /**
   * Waits for the next items. Returns an empty list when the watch has timed out, was closed, or fell too far behind.
   *
   * @throws dev.keelson.orchestrator.status.Refusal 410 if the store was restored meanwhile
   */
  public List<WatchItem> next() throws InterruptedException {
    while (!position.isOutdated(feed.restores()) && !position.isClosed() && time.instant().isBefore(end)) {
      List<WatchItem> batch = nextInitialEvents();
      if (batch.isEmpty()) {
        // Read this before the ring, so that the ring has all events up to it.
        long seen = Math.max(feed.deliveredRevision(), position.after());
        batch = nextEvents();
        if (batch.isEmpty() && bookmarkDue()) {
          return List.of(bookmark(seen));
        }
      }
      if (!batch.isEmpty()) {
        return batch;
      }
      position.sleep(timeout());
    }
    close();
    if (position.isOutdated(feed.restores())) {
      throw CacheRefusals.restored();
    }
    return List.of();
  }

  public boolean hasInitialEvents() {
    return initialObjects.hasNext();
  }

  /** Whether the reader has taken all changes up to the revision, and waits for more. Any thread may call it. */
  public boolean hasPassed(long revision) {
    return feed.deliveredRevision() >= revision && position.isIdle();
  }

  /** Ends a blocking {@link #next}. */
  @Override
  public void close() {
    position.close();
    feed.removeWatcher(position);
  }

  private List<WatchItem> nextInitialEvents() {
    var batch = new ArrayList<WatchItem>();
    int bytes = 0;
    while (initialObjects.hasNext() && batch.size() < Limits.BATCH_EVENTS_MAX && bytes < Limits.BATCH_BYTES_MAX) {
      Entry entry = initialObjects.next();
      batch.add(new Change(Change.Type.ADDED, entry));
      bytes += entry.length();
    }
    if (!initialObjects.hasNext() && endOfState.isPresent()) {
      batch.add(endOfState.get());
      endOfState = Optional.empty();
    }
    return batch;
  }

  private List<WatchItem> nextEvents() {
    var batch = new ArrayList<WatchItem>();
    int bytes = 0;
    long newest = feed.ring().end();
    while (position.next() < newest && batch.size() < Limits.BATCH_EVENTS_MAX && bytes < Limits.BATCH_BYTES_MAX) {
      Optional<CacheEvent> event = feed.ring().event(position.next());
      if (event.isEmpty()) {
        close(); // too slow
        return batch;
      }
      position.advance();
      Optional<Change> change = position.changeFor(event.get());
      change.ifPresent(batch::add);
      bytes += change.map(seen -> seen.object().length()).orElse(0);
    }
    return batch;
  }

  private boolean bookmarkDue() {
    return query.bookmarks() && !time.instant().isBefore(nextBookmark);
  }

  private WatchItem.Bookmark bookmark(long seen) {
    nextBookmark = nextBookmark(time.instant(), end);
    feed.requestProgress(); // so that the next bookmark has a newer revision
    return new WatchItem.Bookmark(seen, false);
  }

  /** A bookmark is due every minute, and shortly before the watch ends. */
  private static Instant nextBookmark(Instant now, Instant end) {
    Instant last = end.minus(Limits.BOOKMARK_BEFORE_END);
    Instant regular = now.plus(Limits.BOOKMARK_INTERVAL);
    return now.isBefore(last) && regular.isAfter(last) ? last : regular;
  }

  private Duration timeout() {
    Instant wake = query.bookmarks() && nextBookmark.isBefore(end) ? nextBookmark : end;
    return Duration.between(time.instant(), wake);
  }
}
