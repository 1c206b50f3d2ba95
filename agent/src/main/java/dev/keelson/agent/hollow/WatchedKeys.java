package dev.keelson.agent.hollow;

import dev.keelson.agent.pod.environment.Source;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.informer.TypedInformer;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.ConfigMap;
import dev.keelson.orchestrator.types.core.v1.Secret;
import dev.keelson.orchestrator.view.MapView;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Caches the keys of all ConfigMaps and Secrets of the cluster. One watch of each serves thousands of nodes. Values are
 * dropped immediately, because they may be large and are not needed. Thread-safe.
 */
final class WatchedKeys implements StoredKeys, AutoCloseable {
  private final TypedInformer<ConfigMap> configMaps;
  private final TypedInformer<Secret> secrets;

  private WatchedKeys(ApiClient client, RandomGenerator random) {
    configMaps = TypedInformer.start(client, ConfigMap.TYPE, Selection.ALL, random, configMap -> {
      dropValues(configMap.data());
      dropValues(configMap.binaryData());
    });
    secrets = TypedInformer.start(client, Secret.TYPE, Selection.ALL, random, secret -> dropValues(secret.data()));
  }

  /** Starts the informers, and waits until they have synced. */
  static WatchedKeys start(ApiClient client, RandomGenerator random) {
    var keys = new WatchedKeys(client, random);
    keys.configMaps.synced().join();
    keys.secrets.synced().join();
    return keys;
  }

  private static void dropValues(MapView<?> data) {
    List.copyOf(data.keySet()).forEach(data::putNull);
  }

  @Override
  public Optional<Set<String>> of(Source source, ObjectKey key) {
    return switch (source) {
      case SECRET -> secrets.lister().get(key).map(secret -> secret.data().keySet());
      case CONFIG_MAP -> configMaps.lister().get(key).map(configMap -> Stream
          .concat(configMap.data().keySet().stream(), configMap.binaryData().keySet().stream())
          .collect(Collectors.toSet()));
    };
  }

  @Override
  public void close() {
    configMaps.close();
    secrets.close();
  }
}
