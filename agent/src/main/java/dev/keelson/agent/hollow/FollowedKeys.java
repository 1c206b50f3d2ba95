package dev.keelson.agent.hollow;

import com.fasterxml.jackson.databind.node.NullNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.pod.environment.Source;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.informer.Informer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The keys of all ConfigMaps and Secrets of the cluster. One watch of each serves thousands of nodes. Values are
 * dropped immediately, because they may be large and are not needed.
 */
final class FollowedKeys implements StoredKeys, AutoCloseable {
  private final Informer configMaps;
  private final Informer secrets;

  private FollowedKeys(ApiClient client, RandomGenerator random) {
    configMaps = follow(client, ResourceTypes.CONFIG_MAPS, random);
    secrets = follow(client, ResourceTypes.SECRETS, random);
  }

  /** Returns when all that there are is known. */
  static FollowedKeys start(ApiClient client, RandomGenerator random) {
    var keys = new FollowedKeys(client, random);
    keys.configMaps.synced().join();
    keys.secrets.synced().join();
    return keys;
  }

  private static Informer follow(ApiClient client, ResourceType type, RandomGenerator random) {
    return Informer.start(client, type, Selection.ALL, random, FollowedKeys::empty);
  }

  private static void empty(ObjectNode object) {
    for (var field : List.of("data", "binaryData")) {
      if (object.path(field) instanceof ObjectNode values) {
        values.properties().forEach(entry -> entry.setValue(NullNode.getInstance()));
      }
    }
  }

  @Override
  public Optional<Set<String>> of(Source source, ObjectKey key) {
    var informer = source == Source.SECRET ? secrets : configMaps;
    return informer.indexer().get(key).map(object -> Stream.of("data", "binaryData")
        .flatMap(field -> object.path(field).propertyStream()).map(Map.Entry::getKey).collect(Collectors.toSet()));
  }

  @Override
  public void close() {
    configMaps.close();
    secrets.close();
  }
}
