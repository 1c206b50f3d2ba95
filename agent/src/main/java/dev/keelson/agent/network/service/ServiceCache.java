package dev.keelson.agent.network.service;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.informer.ObjectListener;
import dev.keelson.orchestrator.client.informer.TypedInformer;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.object.SliceLabels;
import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.discovery.v1.EndpointSlice;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;

/** Watches all services and their endpoint slices. Any thread may read; results are shared and must not be changed. */
public final class ServiceCache implements AutoCloseable {
  private final TypedInformer<Service> services;
  private final TypedInformer<EndpointSlice> slices;
  private final Map<ObjectKey, Map<ObjectKey, EndpointSlice>> slicesOf = new ConcurrentHashMap<>();
  private final List<Consumer<ObjectKey>> listeners = new CopyOnWriteArrayList<>();
  private final List<ObjectListener<EndpointSlice>> sliceListeners = new CopyOnWriteArrayList<>();

  private ServiceCache(ApiClient client, RandomGenerator random) {
    services = TypedInformer.start(client, Service.TYPE, Selection.ALL, random);
    slices = TypedInformer.start(client, EndpointSlice.TYPE, Selection.ALL, random);
  }

  /** Starts the informers. The client must be allowed to list and watch both kinds. */
  public static ServiceCache start(ApiClient client, RandomGenerator random) {
    var cache = new ServiceCache(client, random);
    cache.slices.listen(cache::onSliceChange);
    cache.services.listen((before, after) -> after.or(() -> before).map(ObjectKey::of)
        .ifPresent(cache::notifyListeners));
    return cache;
  }

  /** Completes when both informers have synced. */
  public CompletableFuture<Void> synced() {
    return CompletableFuture.allOf(services.synced(), slices.synced());
  }

  /** Calls the listener for each known service, and on each change of it or its slices. Run the result to stop. */
  public Runnable listen(Consumer<ObjectKey> listener) {
    listeners.add(listener);
    services.lister().all().forEach(service -> listener.accept(ObjectKey.of(service)));
    return () -> listeners.remove(listener);
  }

  /** Calls the listener for each later change of a slice, just before the listeners of its service. */
  public Runnable listenToSlices(ObjectListener<EndpointSlice> listener) {
    sliceListeners.add(listener);
    return () -> sliceListeners.remove(listener);
  }

  public Optional<Service> service(ObjectKey key) {
    return services.lister().get(key);
  }

  /** Returns a service's slices sorted by name, so that equal slices give equal lists. */
  public List<EndpointSlice> slices(ObjectKey service) {
    return slicesOf.getOrDefault(service, Map.of()).entrySet().stream()
        .sorted(Map.Entry.comparingByKey()).map(Map.Entry::getValue).toList();
  }

  /** Whether one of these pods is an endpoint of the service. */
  public boolean hasEndpoint(ObjectKey service, Set<String> podUids) {
    return slicesOf.getOrDefault(service, Map.of()).values().stream().flatMap(slice -> slice.endpoints().stream())
        .anyMatch(endpoint -> podUids.contains(endpoint.targetRef().uid()));
  }

  private void onSliceChange(Optional<EndpointSlice> before, Optional<EndpointSlice> after) {
    var owner = after.map(ServiceCache::serviceOf);
    // A slice that keeps its service is replaced atomically, or the service would briefly have no endpoints.
    before.filter(slice -> !owner.equals(Optional.of(serviceOf(slice)))).ifPresent(slice ->
        slicesOf.computeIfPresent(serviceOf(slice), (_, known) -> {
          known.remove(ObjectKey.of(slice));
          return known.isEmpty() ? null : known;
        }));
    after.ifPresent(slice -> slicesOf.computeIfAbsent(serviceOf(slice), _ -> new ConcurrentHashMap<>())
        .put(ObjectKey.of(slice), slice));
    sliceListeners.forEach(listener -> listener.changed(before, after));
    before.map(ServiceCache::serviceOf).ifPresent(this::notifyListeners);
    after.map(ServiceCache::serviceOf).filter(key -> !before.map(ServiceCache::serviceOf).equals(Optional.of(key)))
        .ifPresent(this::notifyListeners);
  }

  private void notifyListeners(ObjectKey service) {
    listeners.forEach(listener -> listener.accept(service));
  }

  private static ObjectKey serviceOf(EndpointSlice slice) {
    return new ObjectKey(slice.namespace(), slice.label(SliceLabels.SERVICE_NAME));
  }

  @Override
  public void close() {
    services.close();
    slices.close();
  }
}
