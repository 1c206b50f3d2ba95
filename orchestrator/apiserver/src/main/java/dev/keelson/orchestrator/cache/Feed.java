package dev.keelson.orchestrator.cache;

import dev.keelson.base.time.Backoff;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Threads;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.cache.entry.Entries;
import dev.keelson.orchestrator.cache.entry.Entry;
import dev.keelson.orchestrator.cache.query.Selection;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.storage.ObjectStore;
import dev.keelson.orchestrator.storage.StoreChange;
import dev.keelson.orchestrator.storage.StoreWatch;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the cache of one resource up to date: lists it once, and then watches it. Only its worker "feed" changes the
 * cache; the methods that are not private are for any thread.
 *
 * <p>A broken watch is continued after the last revision received. If the store has compacted that revision, the
 * resource is listed again and the differences become events. So watchers get no event twice, and for objects that
 * changed several times meanwhile they get the last state.
 *
 * <p>A store that was restored from a backup uses the same revisions again for other changes. Then all history is
 * dropped, and the watchers are told to list again.
 */
final class Feed implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Feed.class);

  private final ObjectStore store;
  private final String prefix;
  private final StorePages pages;
  private final CacheTimings cacheTimings;
  private final boolean sameEncoding;
  private final LatestSnapshot latest = new LatestSnapshot();
  private final EventRing ring = new EventRing(this::onEvicted);
  private final RecentSnapshots snapshots;
  private final AtomicInteger restores = new AtomicInteger();
  private final Watchers watchers = new Watchers();
  private final AtomicReference<@Nullable StoreWatch> watch = new AtomicReference<>();
  private final AtomicBoolean started = new AtomicBoolean();
  private final AtomicBoolean closed = new AtomicBoolean();
  private final AtomicLong deliveredRevision = new AtomicLong();
  private final InstantSource time;
  private final Worker worker;

  // The worker owns the following fields.
  private final List<CacheEvent> pending = new ArrayList<>();
  private Instant nextNotifyTime = Instant.MIN;
  private boolean historyDiverged;
  private boolean isListed;
  private int attemptsWithoutProgress;

  /** @param sameEncoding whether objects are encoded as before this feed, so that earlier watches can resume */
  Feed(ObjectStore store, String prefix, StorePages pages, InstantSource time, CacheTimings cacheTimings,
      boolean sameEncoding) {
    this.store = store;
    this.prefix = prefix;
    this.pages = pages;
    this.time = time;
    this.snapshots = new RecentSnapshots(time);
    this.cacheTimings = cacheTimings;
    this.sameEncoding = sameEncoding;
    this.worker = Workers.SYSTEM.named("feed").build(this::listAndWatch);
  }

  /** Starts the worker on the first call. It runs until {@link #close}. */
  void start() {
    if (!started.get() && started.compareAndSet(false, true)) {
      worker.start();
    }
  }

  LatestSnapshot latest() {
    return latest;
  }

  EventRing ring() {
    return ring;
  }

  RecentSnapshots snapshots() {
    return snapshots;
  }

  /** Returns how often the store was found to have been restored from a backup. */
  int restores() {
    return restores.get();
  }

  /** Returns the revision up to which all events have been added to the ring. */
  long deliveredRevision() {
    return deliveredRevision.get();
  }

  /** @param restoresBefore {@link #restores} before anything was read for this watcher */
  WatcherPosition position(Selection selection, long after, int restoresBefore) {
    return new WatcherPosition(ring, watchers::offered, selection, after, restoresBefore);
  }

  /** If this feed is closed at the same moment, the watch ends, and the client starts a new one. */
  void add(WatcherPosition watcher) {
    watchers.add(watcher);
    if (closed.get()) {
      watcher.close();
    }
  }

  void removeWatcher(WatcherPosition watcher) {
    watchers.remove(watcher);
  }

  int watcherCount() {
    return watchers.size();
  }

  /** Advances {@link #latest} to the store's revision, even if this resource has not changed. */
  void requestProgress() {
    StoreWatch now = watch.get();
    if (now != null) {
      now.requestProgress();
    }
  }

  /** Ends the worker and all watches. */
  @Override
  public void close() {
    closed.set(true);
    worker.cancel();
    watchers.all().forEach(WatcherPosition::close);
  }

  private Next listAndWatch() throws InterruptedException {
    long before = revision();
    try {
      isListed = (isListed && verifyHistory()) || list();
      isListed = watchStore();
    } catch (Refusal transientFailure) {
      LOG.info("Failed to read {} from the store; will retry: {}", prefix, transientFailure.text());
      if (transientFailure.reason() == Reason.INTERNAL_ERROR) {
        latest.fail(transientFailure); // a value cannot be decrypted; the store's own errors have other reasons
      }
    } catch (RuntimeException broken) {
      LOG.error("Watch cache of {} failed; listing all objects again", prefix, broken);
      isListed = false;
    }
    attemptsWithoutProgress = revision() > before ? 1 : attemptsWithoutProgress + 1;
    return Next.after(new Backoff(cacheTimings.retryMin(), cacheTimings.retryMax()).after(attemptsWithoutProgress));
  }

  private long revision() {
    return latest.now().map(CacheSnapshot::revision).orElse(0L);
  }

  /** After a broken watch: whether the store still has the history that led to the cached state. */
  private boolean verifyHistory() {
    historyDiverged = store.isExternal() && pages.contradicts(latest.now().orElseThrow(), prefix);
    return !historyDiverged;
  }

  /** Returns false if the revision was compacted before the last page was read. */
  private boolean list() throws InterruptedException {
    var trees = Collections.synchronizedList(new ArrayList<Object>());
    Optional<CacheSnapshot> listed = pages.readAll(prefix, entry ->
        entry.parsed().filter(_ -> entry.length() <= Limits.TREE_HELD_BYTES_MAX).ifPresent(trees::add));
    if (listed.isEmpty()) {
      return false;
    }
    CacheSnapshot next = listed.get();
    List<CacheEvent> missed = latest.now().map(before -> Difference.of(before, next)).orElse(List.of());
    long known = revision();
    // A restore with --bump-revision --mark-compacted shows only in objects that have gone back to older versions.
    if (historyDiverged || next.revision() < known || missed.stream().anyMatch(event -> event.revision() <= known)) {
      restart(next);
      return true;
    }
    ring.raiseFloor(sameEncoding && latest.now().isEmpty()
        ? LastChangeFinder.findRevision(next, store, prefix, cacheTimings)
        : next.revision());
    latest.set(next);
    pending.addAll(missed);
    notifyWatchers();
    Threads.start("cool " + prefix, () -> next.entries().forEach(Entry::compress));
    if (trees.size() >= Limits.TREES_HELD_MIN) {
      hold(trees);
    }
    return true;
  }

  /** Keeps parsed objects alive for authorization and informers, which need them next; entries hold them weakly. */
  private static void hold(List<Object> trees) {
    Workers.SYSTEM.named("hold-trees").once(Limits.TREE_RETENTION, trees::clear);
  }

  private void restart(CacheSnapshot next) {
    LOG.warn("The store was restored to an earlier state; watchers of {} must list again", prefix);
    historyDiverged = false;
    pending.clear();
    ring.restart(next.revision());
    latest.set(next);
    snapshots.clear();
    deliveredRevision.set(next.revision());
    int now = restores.incrementAndGet(); // last, so that it also ends the watches that began meanwhile
    watchers.all().filter(watcher -> watcher.isOutdated(now)).forEach(WatcherPosition::close);
  }

  /** Compresses the object of an event that has left the ring; from now on only lists and gets read it. */
  private void onEvicted(CacheEvent event) {
    latest.now().ifPresent(now -> event.compress(now.entries()));
  }

  /** Returns whether the cached state is still valid after the watch has ended. */
  private boolean watchStore() throws InterruptedException {
    if (latest.now().isEmpty()) {
      return false;
    }
    // Checked each time, because the store may be upgraded. Premature progress reports would lose events.
    boolean confirms = store.confirmsProgress();
    try (StoreWatch begun = store.watch(prefix, revision() + 1)) {
      if (confirms) {
        watch.set(begun);
      }
      while (true) {
        Optional<StoreChange> change = begun.next(timeout());
        switch (change.orElse(new StoreChange.Progress(0))) {
          case StoreChange.Events(var events) -> apply(events);
          case StoreChange.Progress(var revision) -> onProgress(revision);
          case StoreChange.Compacted _ -> {
            return false;
          }
          case StoreChange.Broken(var why) -> {
            LOG.info("Restarting the watch of {}: {}", prefix, why);
            return true;
          }
        }
        if (timeout().isZero()) {
          notifyWatchers();
        }
      }
    } finally {
      watch.set(null);
    }
  }

  private void onProgress(long revision) {
    CacheSnapshot now = latest.now().orElseThrow();
    if (revision > now.revision()) {
      latest.set(new CacheSnapshot(revision, now.entries()));
      if (pending.isEmpty()) {
        deliveredRevision.set(revision);
      }
    }
  }

  private void apply(List<StoreChange.Event> changes) {
    CacheSnapshot now = latest.now().orElseThrow();
    Entries entries = now.entries();
    long revision = now.revision();
    for (int i = 0; i < changes.size(); i++) {
      StoreChange.Event change = changes.get(i);
      if (change.revision() <= now.revision()) {
        continue; // already delivered
      }
      revision = change.revision();
      // Objects that share a lease are deleted at the same revision.
      boolean isLast = i + 1 == changes.size() || changes.get(i + 1).revision() > revision;
      Optional<Entry> before = entries.find(change.key());
      Optional<Entry> after = after(change);
      if (before.isEmpty() && after.isEmpty()) {
        continue;
      }
      entries = after.isPresent() ? entries.with(after.get()) : entries.without(change.key());
      pending.add(new CacheEvent(revision, isLast ? revision : revision - 1, before, after));
    }
    latest.set(new CacheSnapshot(revision, entries));
  }

  private Optional<Entry> after(StoreChange.Event change) {
    return switch (change) {
      case StoreChange.Put(var object) -> pages.decodeOrSkip(object);
      case StoreChange.Deletion _ -> Optional.empty();
    };
  }

  /** Returns how long the feed may collect further changes; zero if watchers must be woken now. */
  private Duration timeout() {
    if (pending.isEmpty()) {
      return Limits.IDLE_TIMEOUT;
    }
    Duration left = Duration.between(time.instant(), nextNotifyTime);
    boolean due = !left.isPositive() || left.compareTo(Limits.NOTIFY_INTERVAL_MAX) > 0; // or the clock was set back
    return due ? Duration.ZERO : left;
  }

  /** Adds the pending events to the ring, and wakes the watchers that they concern. */
  private void notifyWatchers() {
    List<CacheEvent> events = List.copyOf(pending);
    int objects = latest.now().orElseThrow().entries().size();
    events.forEach(event -> ring.add(event, objects));
    deliveredRevision.set(revision());
    long number = ring.end() - events.size();
    long affected = watchers.offer(events, number);
    pending.clear();
    nextNotifyTime = time.instant().plus(Limits.notifyInterval(affected));
  }
}
