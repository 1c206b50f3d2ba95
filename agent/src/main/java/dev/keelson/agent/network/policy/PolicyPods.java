package dev.keelson.agent.network.policy;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.PodNetworking;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.informer.TypedInformer;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Namespace;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.random.RandomGenerator;

/** Watches all pods and namespaces of the cluster, and keeps what network policies need. Thread-safe. */
final class PolicyPods implements AutoCloseable {
  private final TypedInformer<Pod> pods;
  private final TypedInformer<Namespace> namespaces;
  private final Map<ObjectKey, PolicyPod> policyPods = new ConcurrentHashMap<>();
  private final Map<String, Map<String, String>> labels = new ConcurrentHashMap<>();
  private final Runnable onChange;

  private PolicyPods(ApiClient client, RandomGenerator random, Runnable onChange) {
    this.onChange = onChange;
    pods = TypedInformer.start(client, Pod.TYPE, Selection.ALL, random, PodNetworking::trim);
    namespaces = TypedInformer.start(client, Namespace.TYPE, Selection.ALL, random);
  }

  /** @param onChange runs after each change that may affect policies */
  static PolicyPods start(ApiClient client, RandomGenerator random, Runnable onChange) {
    var started = new PolicyPods(client, random, onChange);
    started.pods.listen((before, after) -> started.podChanged(ObjectKey.of(after.or(() -> before).orElseThrow()),
        after));
    started.namespaces.listen((before, after) -> started.namespaceChanged(after.or(() -> before).orElseThrow().name(),
        after));
    return started;
  }

  private void podChanged(ObjectKey key, Optional<Pod> pod) {
    var now = pod.flatMap(PolicyPod::of);
    var before = Optional.ofNullable(now.isPresent() ? policyPods.put(key, now.get()) : policyPods.remove(key));
    if (!before.equals(now)) {
      onChange.run();
    }
  }

  private void namespaceChanged(String namespace, Optional<Namespace> object) {
    var now = object.map(each -> each.metadata().labels());
    var before = Optional.ofNullable(now.isPresent() ? labels.put(namespace, now.get()) : labels.remove(namespace));
    if (!before.equals(now)) {
      onChange.run();
    }
  }

  CompletableFuture<Void> synced() {
    return CompletableFuture.allOf(pods.synced(), namespaces.synced());
  }

  PodsByNamespace podsByNamespace() {
    return new PodsByNamespace(Map.copyOf(labels), policyPods.values());
  }

  @Override
  public void close() {
    pods.close();
    namespaces.close();
  }
}
