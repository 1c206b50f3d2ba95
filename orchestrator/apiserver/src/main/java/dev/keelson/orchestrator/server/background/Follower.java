package dev.keelson.orchestrator.server.background;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.time.Backoff;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.cache.Change;
import dev.keelson.orchestrator.cache.Watch;
import dev.keelson.orchestrator.cache.WatchCache;
import dev.keelson.orchestrator.cache.WatchItem;
import dev.keelson.orchestrator.cache.entry.Entry;
import dev.keelson.orchestrator.cache.query.ListQuery;
import dev.keelson.orchestrator.cache.query.ReadPoint;
import dev.keelson.orchestrator.cache.query.Selection;
import dev.keelson.orchestrator.cache.query.WatchQuery;
import dev.keelson.orchestrator.cache.query.WatchQuery.Start;
import dev.keelson.orchestrator.endpoint.ResourceCatalog;
import dev.keelson.orchestrator.registry.StoredObjects;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches a resource and updates an index in this process. After a gap, the objects are listed again, and the
 * differences become changes. Its worker "follower" owns the fields and calls the observer, so changes arrive in order
 * and one at a time. The public methods are thread-safe.
 */
public final class Follower implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Follower.class);

  /** Practically unlimited. */
  private static final Duration WATCH_TIMEOUT = Duration.ofDays(365);

  /** The delay before an unreachable store is tried again. */
  private static final Duration PAUSE = Duration.ofMillis(500);

  /** The delays before an object is passed to a failing observer again. */
  private static final Backoff RETRY = new Backoff(Duration.ofSeconds(1), Duration.ofMinutes(1));

  private final WatchCache cache;
  private final Selection all;
  private final Observer observer;
  private final Map<String, Entry> known = new HashMap<>();
  /** Keys of objects that the observer failed to process. */
  private final Set<String> failedKeys = new HashSet<>();
  private int retries;
  private final CompletableFuture<Void> synced = new CompletableFuture<>();
  private final Worker worker;
  private volatile Optional<Watch> watching = Optional.empty();

  /** Receives the objects of a resource, on the follower's worker. */
  public interface Observer {
    void put(ObjectNode object);

    void remove(ObjectNode object);

    /** Called after each list has been delivered. Until the first call, the observer knows only some objects. */
    default void listed() {}

    /** Returns the tree that this observer receives for an entry. */
    default ObjectNode tree(Entry entry) {
      return entry.tree();
    }

    static Observer of(Consumer<ObjectNode> put, Consumer<ObjectNode> remove) {
      return create(tree -> tree, put, remove, Entry::tree);
    }

    static <T> Observer of(Function<ObjectNode, T> view, Consumer<T> put, Consumer<T> remove) {
      return create(view, put, remove, Entry::tree);
    }

    /** Returns an observer that gets the {@linkplain Entry#shared shared trees}, and must not modify them. */
    static <T> Observer ofShared(Function<ObjectNode, T> view, Consumer<T> put, Consumer<T> remove) {
      return create(view, put, remove, Entry::shared);
    }

    private static <T> Observer create(
        Function<ObjectNode, T> view, Consumer<T> put, Consumer<T> remove, Function<Entry, ObjectNode> trees) {
      return new Observer() {
        @Override
        public ObjectNode tree(Entry entry) {
          return trees.apply(entry);
        }

        @Override
        public void put(ObjectNode object) {
          put.accept(view.apply(object));
        }

        @Override
        public void remove(ObjectNode object) {
          remove.accept(view.apply(object));
        }
      };
    }
  }

  Follower(WatchCache cache, String prefix, Observer observer) {
    this.cache = cache;
    this.all = Selection.all(prefix);
    this.observer = observer;
    this.worker = Workers.SYSTEM.named("follower").start(this::listAndWatch);
  }

  /** Starts following a built-in resource. */
  public static Follower of(ResourceCatalog catalog, String group, String plural, Observer observer) {
    var served = catalog.stored(group, plural).orElseThrow();
    return new Follower(served.cache(), StoredObjects.prefix(served.stored()), observer);
  }

  /** Completes when the observer has received every object that existed at the start. */
  public CompletableFuture<Void> synced() {
    return synced;
  }

  /** Whether the observer has received every change up to the revision. False while it is busy with later ones. */
  public boolean hasApplied(long revision) {
    return watching.filter(watch -> watch.hasPassed(revision)).isPresent();
  }

  /** See {@link WatchCache#requestProgress}. */
  public void requestProgress(long revision) {
    cache.requestProgress(revision);
  }

  @Override
  public void close() {
    worker.cancel();
  }

  private Next listAndWatch() throws InterruptedException {
    try {
      follow(list());
    } catch (Refusal refused) {
      // An expired watch only means that the observer fell behind; the next list includes those changes.
      if (refused.reason() != Reason.EXPIRED) {
        LOG.warn("Failed to watch {}; will retry: {}", all.prefix(), refused.text());
        return Next.after(PAUSE);
      }
    }
    return Next.now();
  }

  /** Lists the objects, passes the differences to the observer, and returns the list's revision. */
  private long list() {
    var listing = cache.list(ListQuery.whole(new ReadPoint.Latest()), all);
    var removedKeys = new HashSet<>(known.keySet());
    for (var entry : listing.items()) {
      removedKeys.remove(entry.key());
      var before = known.put(entry.key(), entry);
      if (before == null || before.revision() != entry.revision() || failedKeys.contains(entry.key())) {
        put(entry);
      }
    }
    removedKeys.forEach(key -> forget(key));
    var _ = deliver(all.prefix(), observer::listed);
    synced.complete(null);
    return listing.revision();
  }

  private void put(Entry entry) {
    if (deliver(entry.key(), () -> observer.put(observer.tree(entry)))) {
      failedKeys.remove(entry.key());
    } else {
      failedKeys.add(entry.key());
    }
  }

  /** Calls the observer; logs a failure and returns false, so that other objects are still processed. */
  private static boolean deliver(String key, Runnable notification) {
    try {
      notification.run();
      return true;
    } catch (RuntimeException failed) {
      LOG.warn("Failed to process a change of {}", key, failed);
      return false;
    }
  }

  private void forget(String key) {
    failedKeys.remove(key);
    var entry = known.remove(key);
    if (entry != null) {
      var _ = deliver(key, () -> observer.remove(observer.tree(entry)));
    }
  }

  /** Watches from the revision. Returns early if the observer failed on an object, so that the next list retries it. */
  private void follow(long revision) throws InterruptedException {
    boolean complete = failedKeys.isEmpty();
    try (var watch = cache.watch(new WatchQuery(new Start.After(revision), timeout(), false), all)) {
      watching = Optional.of(watch);
      for (var items = watch.next(); !items.isEmpty(); items = watch.next()) {
        items.forEach(this::notifyListener);
        if (complete && !failedKeys.isEmpty()) {
          return;
        }
      }
    }
  }

  private Duration timeout() {
    retries = failedKeys.isEmpty() ? 0 : retries + 1;
    return failedKeys.isEmpty() ? WATCH_TIMEOUT : RETRY.after(retries);
  }

  private void notifyListener(WatchItem item) {
    if (!(item instanceof Change change)) {
      return;
    }
    var entry = change.object();
    switch (change.type()) {
      case ADDED, MODIFIED -> {
        known.put(entry.key(), entry);
        put(entry);
      }
      case DELETED -> forget(entry.key());
    }
  }
}
