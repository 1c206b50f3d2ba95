package dev.keelson.agent.network.policy;

import static dev.keelson.orchestrator.client.ResourceTypes.NAMESPACES;
import static dev.keelson.orchestrator.client.ResourceTypes.PODS;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.PodNetworking;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.informer.Informer;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;

/** Watches all pods and namespaces of the cluster, and keeps what network policies need. */
final class PolicyPods implements AutoCloseable {
  private final Informer pods;
  private final Informer namespaces;
  private final Map<ObjectKey, PolicyPod> members = new ConcurrentHashMap<>();
  private final Map<String, JsonNode> labels = new ConcurrentHashMap<>();
  private final Runnable news;

  private PolicyPods(ApiClient client, RandomGenerator random, Runnable news) {
    this.news = news;
    pods = Informer.start(client, PODS, Selection.ALL, random, PodNetworking::retainIn);
    namespaces = Informer.start(client, NAMESPACES, Selection.ALL, random);
  }

  /**
   * Starts.
   *
   * @param news runs after each change that may affect policies
   */
  static PolicyPods start(ApiClient client, RandomGenerator random, Runnable news) {
    var book = new PolicyPods(client, random, news);
    book.pods.listen((before, after) -> book.note(ObjectKey.of(after.or(() -> before).orElseThrow()), after));
    book.namespaces.listen((before, after) ->
        book.name(ObjectKey.of(after.or(() -> before).orElseThrow()).name(), after));
    return book;
  }

  private void note(ObjectKey key, Optional<ObjectNode> pod) {
    var now = pod.flatMap(PolicyPod::of);
    var before = Optional.ofNullable(now.isPresent() ? members.put(key, now.get()) : members.remove(key));
    if (!before.equals(now)) {
      news.run();
    }
  }

  private void name(String namespace, Optional<ObjectNode> object) {
    var now = object.map(each -> each.path("metadata").path("labels"));
    var before = Optional.ofNullable(now.isPresent() ? labels.put(namespace, now.get()) : labels.remove(namespace));
    if (!before.equals(now)) {
      news.run();
    }
  }

  CompletableFuture<Void> synced() {
    return CompletableFuture.allOf(pods.synced(), namespaces.synced());
  }

  PodsByNamespace podsByNamespace() {
    return new PodsByNamespace(Map.copyOf(labels), members.values());
  }

  @Override
  public void close() {
    pods.close();
    namespaces.close();
  }
}
