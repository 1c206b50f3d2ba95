package dev.keelson.orchestrator.endpoint;

import static java.util.function.Predicate.not;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.admission.VersionConverter;
import dev.keelson.orchestrator.cache.WatchCache;
import dev.keelson.orchestrator.call.ApiCall;
import dev.keelson.orchestrator.custom.Converter;
import dev.keelson.orchestrator.endpoint.served.ServedVersion;
import dev.keelson.orchestrator.registry.ChangeLog;
import dev.keelson.orchestrator.resource.CrdVersion;
import dev.keelson.orchestrator.resource.Registry;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.storage.ObjectStore;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;

/**
 * The currently served resources, each with its storage and cache, which its versions share. Any thread may read it;
 * only the thread that watches CRDs calls {@link #serve}, which replaces the snapshot.
 */
public final class ResourceCatalog implements Endpoints.Catalog, VersionConverter, AutoCloseable {
  private static final Duration TERMINATING_TIMEOUT = Duration.ofSeconds(2);

  private final ObjectStore store;
  private final ChangeLog log;
  private final InstantSource clock;
  private final AtomicReference<Snapshot> snapshot;

  record Snapshot(Registry registry, Map<Resource, ServedVersion> served, CountDownLatch replaced) {
    Snapshot(Registry registry, Map<Resource, ServedVersion> served) {
      this(registry, served, new CountDownLatch(1));
    }
  }

  public ResourceCatalog(Registry registry, ObjectStore store, ChangeLog log, InstantSource clock) {
    this.store = store;
    this.log = log;
    this.clock = clock;
    this.snapshot =
        new AtomicReference<>(new ResourceStores(store, log, clock, Optional.empty()).of(registry, Map.of()));
  }

  public Registry registry() {
    return snapshot.get().registry();
  }

  /**
   * Replaces the custom resources. Watches of a resource end when its CRD has changed, so that no client continues with
   * an old schema.
   *
   * @param custom the custom resources, as for {@link Registry#withCustom}
   * @param converter converts between their versions
   */
  public void serve(List<Resource> custom, Converter converter) {
    var before = snapshot.get();
    var now = new ResourceStores(store, log, clock, Optional.of(converter))
        .of(before.registry().withCustom(custom), before.served());
    snapshot.set(now);
    before.replaced().countDown();
    var unused = caches(before);
    unused.removeAll(caches(now));
    unused.forEach(WatchCache::close);
  }

  @Override
  public void awaitTerminating(String group, String plural) {
    var deadline = clock.instant().plus(TERMINATING_TIMEOUT);
    try {
      var now = snapshot.get();
      while (now.registry().stored(group, plural).flatMap(Resource::custom).filter(not(CrdVersion::isTerminating))
          .isPresent()
          && now.replaced().await(Duration.between(clock.instant(), deadline).toMillis(), TimeUnit.MILLISECONDS)) {
        now = snapshot.get();
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private static Set<WatchCache> caches(Snapshot snapshot) {
    var caches = new HashSet<WatchCache>();
    snapshot.served().values().forEach(each -> caches.add(each.cache()));
    return caches;
  }

  @Override
  public Optional<ServedVersion> find(ApiCall call) {
    var now = snapshot.get();
    return now.registry().find(call.target().version(), call.target().resource()).map(now.served()::get);
  }

  @Override
  public Optional<ServedVersion> stored(String group, String plural) {
    var now = snapshot.get();
    return now.registry().stored(group, plural).map(now.served()::get);
  }

  @Override
  public boolean knowsVersion(ApiCall call) {
    return registry().serves(call.target().version());
  }

  @Override
  public List<Resource> versionsOf(Resource resource) {
    var path = resource.place().path();
    return path.isEmpty() ? List.of(resource) : registry().servedAt(path);
  }

  @Override
  public ObjectNode convert(ObjectNode object, Resource from, Resource to) {
    var served = snapshot.get().served();
    var source = served.get(from);
    var destination = served.get(to);
    if (source == null || destination == null) {
      throw Refusals.internal(from + " was redefined during the write; try again");
    }
    return destination.versions().from(source.versions(), object.deepCopy());
  }

  /** Ends all watches. */
  @Override
  public void close() {
    caches(snapshot.get()).forEach(WatchCache::close);
  }
}
