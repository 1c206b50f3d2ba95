package dev.keelson.orchestrator.storm;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.toMap;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.fixture.Patience;
import dev.keelson.orchestrator.live.LiveApi;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.pki.ClusterKeys;
import dev.keelson.orchestrator.registry.StoredObjects;
import dev.keelson.orchestrator.resource.GroupVersion;
import dev.keelson.orchestrator.resource.Registry;
import dev.keelson.orchestrator.resource.Resource;
import dev.keelson.orchestrator.resource.RuntimeConfig;
import dev.keelson.orchestrator.schema.Schema;
import dev.keelson.orchestrator.storage.MemoryStore;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * An API server that answers the same requests of one thread in the same way in every run: its time passes only when
 * asked to, its generated names come from a fixed seed, and its caches have each write before the next request.
 */
final class SimulatedApi implements AutoCloseable {
  private static final Registry REGISTRY = Registry.builtIn(Schema.load(), RuntimeConfig.DEFAULT);

  /** By the prefix of their keys. */
  private static final NavigableMap<String, Resource> SERVED = REGISTRY.stored().stream()
      .flatMap(stored -> REGISTRY.servedAt(stored.place().path()).stream())
      .collect(toMap(StoredObjects::prefix, each -> each, (first, _) -> first, TreeMap::new));

  private static final Set<String> READS = Set.of("get", "find", "list", "read", "watch");

  private final MemoryStore store = new MemoryStore(true);
  private final Map<String, Long> lastChanges = new HashMap<>();
  private final LiveApi live;
  private final ApiClient admin;
  private volatile Instant now = Instant.parse("2026-06-01T12:00:00Z");
  private long settled;

  private SimulatedApi(Path directory) {
    var owner = Thread.currentThread();
    var own = new SplittableRandom(0);
    var background = new Random(1);
    live = LiveApi.start(directory, store, this::now,
        () -> Thread.currentThread().equals(owner) ? own.nextLong() : background.nextLong());
    admin = settling(live.admin());
    List.of("default", "kube-system", "kube-public", "kube-node-lease").forEach(this::awaitNamespace);
  }

  /** The calling thread is the only one that may write. */
  static SimulatedApi start(Path directory) {
    return new SimulatedApi(directory);
  }

  ApiClient admin() {
    return admin;
  }

  ClusterKeys keys() {
    return live.keys();
  }

  /** Waits for what the server itself puts into a new namespace. */
  void awaitNamespace(String namespace) {
    live.awaitAccount(namespace);
    var patience = new Patience();
    while (live.admin().find(ResourceTypes.CONFIG_MAPS, new ObjectKey(namespace, "kube-root-ca.crt")).isEmpty()) {
      assertTrue(patience.lasts(), () -> "no authority in " + namespace);
    }
  }

  Instant now() {
    return now;
  }

  void pass(Duration time) {
    now = now().plus(time);
  }

  /** The revision at which an object of this type was last written or deleted; 0 if there is none. */
  long lastChange(ResourceType type) {
    settle();
    return lastChanges.getOrDefault(prefix(type), 0L);
  }

  /** The objects of these types as they were written, in order; only the key of one that was deleted. */
  List<String> history(ResourceType... types) {
    var prefixes = Stream.of(types).map(SimulatedApi::prefix).toList();
    return store.history(0).stream().filter(step -> prefixes.stream().anyMatch(step.key()::startsWith))
        .map(step -> step.key() + step.object().map(stored -> " " + new String(stored.value(), UTF_8)).orElse(""))
        .toList();
  }

  private ApiClient settling(ApiClient client) {
    return (ApiClient) Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {ApiClient.class},
        (_, method, arguments) -> {
          try {
            return method.invoke(client, arguments);
          } catch (InvocationTargetException refused) {
            throw refused.getCause();
          } finally {
            if (!READS.contains(method.getName())) {
              settle();
            }
          }
        });
  }

  /** Admission reads from caches. A list without a revision waits until its cache is up to date. */
  private void settle() {
    var changed = new LinkedHashSet<Resource>();
    for (var step : store.history(settled)) {
      settled = step.revision();
      var place = SERVED.floorEntry(step.key());
      if (place != null && step.key().startsWith(place.getKey())) {
        lastChanges.put(place.getKey(), step.revision());
        changed.add(place.getValue());
      }
    }
    changed.forEach(of -> live.admin().list(
        new ResourceType(of.group(), of.version().version(), of.plural(), of.kind()),
        Selection.ofFields("metadata.name=none")));
  }

  private static String prefix(ResourceType type) {
    return REGISTRY.find(new GroupVersion(type.group(), type.version()), type.plural()).map(StoredObjects::prefix)
        .orElseThrow();
  }

  @Override
  public void close() {
    live.close();
  }
}
