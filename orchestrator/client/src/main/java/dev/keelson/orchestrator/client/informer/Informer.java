package dev.keelson.orchestrator.client.informer;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ChangeEvent;
import dev.keelson.orchestrator.client.ChangeStream;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.value.Trees;
import dev.keelson.orchestrator.value.frozen.FrozenTrees;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.random.RandomGenerator;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lists a resource, then watches it. After a gap it lists again and reports the differences. The worker "informer" does
 * that, and the public methods are for any thread. A new listener first gets all existing objects, and then every
 * change, under one lock.
 */
public final class Informer implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Informer.class);

  /** The first retry delay, as in client-go. With jitter, it keeps clients from flooding a restarted server. */
  private static final Duration PAUSE_MIN = Duration.ofMillis(800);

  private static final Duration PAUSE_MAX = Duration.ofSeconds(30);
  /** The longest delay while the API is down: attempts cost it nothing, and work must resume within seconds. */
  private static final Duration OUTAGE_PAUSE_MAX = Duration.ofSeconds(2);

  /** The delay after a broken watch. It is short, so that a dead server's endpoints are dropped soon. */
  private static final Duration RECONNECT_PAUSE = Duration.ofMillis(300);

  /**
   * Larger caches reconnect with the normal backoff, because all nodes of a large cluster would request them at once.
   */
  private static final int RECONNECT_OBJECTS_MAX = 500;

  private final ApiClient client;
  private final ResourceType type;
  private final Selection selection;
  private final RandomGenerator random;
  private final Consumer<ObjectNode> trimming;
  private final Predicate<ObjectNode> keptWhole;
  private final IndexedObjects objects = new IndexedObjects();
  private final List<Listener> listeners = new CopyOnWriteArrayList<>();
  private final ReentrantLock notifyLock = new ReentrantLock();
  private final CompletableFuture<Void> synced = new CompletableFuture<>();
  private final AtomicReference<Optional<ChangeStream>> stream = new AtomicReference<>(Optional.empty());
  private final Worker worker;
  private volatile boolean closed;
  // The worker owns these.
  private String version = "";
  private Duration pause = PAUSE_MIN;
  private String lastRefusal = "";

  private Informer(ApiClient client, ResourceType type, Selection selection, RandomGenerator random,
      Consumer<ObjectNode> trimming, Predicate<ObjectNode> keptWhole) {
    this.client = client;
    this.type = type;
    this.selection = selection;
    this.random = random;
    this.trimming = trimming;
    this.keptWhole = keptWhole;
    this.worker = Workers.SYSTEM.named("informer").build(this::listAndWatch);
  }

  /** Starts listing; the cache is complete once {@link #synced} is. */
  public static Informer start(ApiClient client, ResourceType type, Selection selection, RandomGenerator random) {
    return start(client, type, selection, random, _ -> { }, _ -> true);
  }

  /**
   * Starts an informer that caches only parts of each object.
   *
   * @param trimming removes unused parts from each; names and versions must stay
   */
  public static Informer start(ApiClient client, ResourceType type, Selection selection, RandomGenerator random,
      Consumer<ObjectNode> trimming) {
    return start(client, type, selection, random, trimming, _ -> false);
  }

  /** @param keptWhole objects that need no trimming, and so no copy */
  static Informer start(ApiClient client, ResourceType type, Selection selection, RandomGenerator random,
      Consumer<ObjectNode> trimming, Predicate<ObjectNode> keptWhole) {
    var informer = new Informer(client, type, selection, random, trimming, keptWhole);
    informer.worker.start();
    return informer;
  }

  public Indexer indexer() {
    return objects;
  }

  /** Completes when the first list is in the cache. */
  public CompletableFuture<Void> synced() {
    return synced;
  }

  /** Calls the listener for all existing objects, and then for every change, until the returned task is run. */
  public Runnable listen(Listener listener) {
    notifyLock.lock();
    try {
      objects.all().forEach(object -> listener.changed(Optional.empty(), Optional.of(object)));
      listeners.add(listener);
    } finally {
      notifyLock.unlock();
    }
    return () -> listeners.remove(listener);
  }

  @Override
  public void close() {
    closed = true;
    stream.get().ifPresent(ChangeStream::close);
    worker.cancel();
  }

  private Next listAndWatch() {
    try {
      if (version.isEmpty()) {
        list();
      }
      return follow();
    } catch (Refusal refused) {
      return relist(refused);
    } catch (Unreachable broken) {
      LOG.debug("{}: {}", type, broken.getMessage());
      boolean reconnectFast = !version.isEmpty() && objects.size() <= RECONNECT_OBJECTS_MAX;
      // Lists again: a restored store may reach this version with other content, which no server could detect.
      version = "";
      return backOff(reconnectFast ? RECONNECT_PAUSE : OUTAGE_PAUSE_MAX);
    } catch (RuntimeException broken) {
      if (!closed) {
        LOG.error("Failed to watch {}; will list it again", type, broken);
      }
      version = "";
      return backOff(PAUSE_MAX);
    }
  }

  private Next relist(Refusal refused) {
    version = "";
    // Only custom resources disappear, with their CRD. The objects of a built-in resource still exist when an older
    // server or a proxy does not find it; a node would otherwise stop its pods or drop its network policies.
    boolean keepsCache = type.group().isEmpty() || (ResourceTypes.ALL.contains(type) && !objects.keys().isEmpty());
    if (refused.reason() == Reason.NOT_FOUND && !keepsCache) {
      LOG.debug("{} is not served", type);
      objects.keys().forEach(this::remove);
      if (ResourceTypes.isNewer(type)) {
        synced.complete(null);
      }
      return backOff(PAUSE_MAX);
    }
    if (refused.reason() == Reason.EXPIRED || refused.reason() == Reason.GONE) {
      return Next.now(); // the watch has only fallen behind
    }
    if (!refused.text().equals(lastRefusal)) {
      LOG.warn("Failed to list or watch {}: {}", type, refused.text());
    }
    lastRefusal = refused.text();
    return backOff(refused.code() >= 500 ? OUTAGE_PAUSE_MAX : PAUSE_MAX);
  }

  private void list() {
    var page = client.listForCache(type, selection, this::compact);
    var deleted = new HashSet<>(objects.keys());
    for (var object : page.items()) {
      deleted.remove(ObjectKey.of(object));
      var known = objects.get(ObjectKey.of(object));
      // Compares content: after a restore of the store, the same version may stand for different content.
      if (known.isEmpty() || !Trees.same(known.get(), object)) {
        put(FrozenTrees.freeze(object));
      }
    }
    deleted.forEach(this::remove);
    version = page.resourceVersion();
    lastRefusal = "";
    pause = PAUSE_MIN;
    synced.complete(null);
  }

  private Next follow() {
    boolean silent = true;
    try (var changes = client.watch(type, selection, version)) {
      stream.set(Optional.of(changes));
      var change = closed ? Optional.<ChangeEvent>empty() : changes.next();
      while (change.isPresent()) {
        publish(change.get());
        silent = false;
        change = changes.next();
      }
    } finally {
      stream.set(Optional.empty());
    }
    // A server that cannot convert the next change ends the watch, and would do so again at once.
    return silent ? backOff(PAUSE_MAX) : Next.now();
  }

  private void publish(ChangeEvent change) {
    switch (change.type()) {
      case ADDED, MODIFIED -> put(trimmed(change.object()));
      case DELETED -> remove(ObjectKey.of(change.object()));
      case BOOKMARK -> { }
    }
    version = ApiObject.of(change.object()).metadata().resourceVersion();
    pause = PAUSE_MIN;
  }

  /** Avoids a copy if possible, so that in a server's process the instance is shared with the watch cache. */
  private ObjectNode trimmed(ObjectNode object) {
    if (keptWhole.test(object) && !ApiObject.of(object).metadata().hasManagedFields()) {
      return FrozenTrees.freeze(object);
    }
    var own = object.deepCopy();
    trim(own);
    return FrozenTrees.freeze(own);
  }

  /** Freezes a listed object before the next page is read. An ordinary tree takes ten times its bytes. */
  private ObjectNode compact(ObjectNode object) {
    if (FrozenTrees.isFrozen(object)) {
      return trimmed(object);
    }
    trim(object);
    return FrozenTrees.freeze(object);
  }

  /** Also drops managedFields, which no listener reads and which are often half of an object. */
  private void trim(ObjectNode object) {
    ApiObject.of(object).editMetadata().removeManagedFields();
    trimming.accept(object);
  }

  /** Stores an object. If its UID differs from the cached one, listeners first see the old object deleted. */
  private void put(ObjectNode object) {
    var key = ObjectKey.of(object);
    var uid = ApiObject.of(object).uid();
    objects.get(key).filter(old -> !ApiObject.of(old).uid().equals(uid)).ifPresent(_ -> remove(key));
    notifyLock.lock();
    try {
      publish(objects.put(object), Optional.of(object));
    } finally {
      notifyLock.unlock();
    }
  }

  private void remove(ObjectKey key) {
    notifyLock.lock();
    try {
      objects.remove(key).ifPresent(before -> publish(Optional.of(before), Optional.empty()));
    } finally {
      notifyLock.unlock();
    }
  }

  /** Notifies all listeners even if one fails, because the change will not be reported again. */
  private void publish(Optional<ObjectNode> before, Optional<ObjectNode> after) {
    for (var listener : listeners) {
      try {
        listener.changed(before, after);
      } catch (RuntimeException broken) {
        LOG.error("An event handler for {} failed", type, broken);
      }
    }
  }

  private Next backOff(Duration max) {
    var delay = pause.compareTo(max) < 0 ? pause : max;
    pause = delay.multipliedBy(2);
    return Next.after(delay.plusMillis(random.nextLong(delay.toMillis())));
  }
}
