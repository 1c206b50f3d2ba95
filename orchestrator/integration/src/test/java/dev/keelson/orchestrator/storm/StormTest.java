package dev.keelson.orchestrator.storm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertIterableEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.controller.daemon.DaemonSetController;
import dev.keelson.orchestrator.controller.deployment.DeploymentController;
import dev.keelson.orchestrator.controller.namespace.NamespaceController;
import dev.keelson.orchestrator.controller.pods.OwnerReferences;
import dev.keelson.orchestrator.controller.replica.ReplicaController;
import dev.keelson.orchestrator.controller.replica.ReplicaKind;
import dev.keelson.orchestrator.controller.stateful.StatefulSetController;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.live.States;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.seeds.Seeds;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Whatever goes wrong on the way, sets of pods keep to their numbers, and end as desired. */
final class StormTest {
  private static final int STEPS = 250;
  private static final int REPLICAS = 4;
  private static final int SURGE = 2;
  private static final int NODES = 3;

  private SimulatedApi api;
  private ApiClient client;
  private TestEnvironment world;

  @BeforeEach
  void start(@TempDir Path directory) {
    api = SimulatedApi.start(directory);
    client = api.admin();
    world = new TestEnvironment(api);
    for (int node = 0; node < NODES; node++) {
      client.create(ResourceTypes.NODES, "", Yaml.object("{metadata: {name: n%d}}".formatted(node)));
      client.patch(ResourceTypes.NODES, ObjectKey.of("n" + node), Patch.merge(Yaml.object("{spec: {taints: null}}")));
    }
  }

  @AfterEach
  void stop() {
    api.close();
  }

  private static String image(ObjectNode pod) {
    return pod.at("/spec/containers/0/image").asText();
  }

  /** Another image, another pod gone, a kubelet that does something, or nothing. */
  private void disturb(ResourceType type, ObjectKey key, SplittableRandom random) {
    var pods = world.active(key.namespace());
    switch (random.nextInt(12)) {
      case 0 -> image(type, key, "i" + random.nextInt(3));
      case 1 -> pods.stream().skip(random.nextInt(pods.size() + 1)).findFirst().ifPresent(world::delete);
      case 2, 3, 4 -> world.serve(key.namespace());
      default -> { }
    }
  }

  private void image(ResourceType type, ObjectKey key, String image) {
    client.patch(type, key, Patch.strategic(Yaml.object(
        "{spec: {template: {spec: {containers: [{name: c, image: %s}]}}}}".formatted(image))));
  }

  private boolean isAll(String namespace, int count, String image) {
    var pods = world.active(namespace);
    return pods.size() == count && pods.stream().allMatch(pod -> States.isReady(pod) && image(pod).equals(image));
  }

  @Seeds(3)
  void deployments_have_no_more_pods_than_they_may_and_roll_out_the_last_template(long seed)
      throws InterruptedException {
    rollOut(seed);
  }

  @Test
  void a_seed_replays_every_write(@TempDir Path other) throws InterruptedException {
    rollOut(7);
    var first = api.history(ResourceTypes.DEPLOYMENTS, ResourceTypes.REPLICA_SETS, ResourceTypes.PODS);
    assertTrue(first.size() > STEPS / 4, () -> "only " + first.size() + " writes");
    stop();
    start(other);
    rollOut(7);
    assertIterableEquals(first, api.history(ResourceTypes.DEPLOYMENTS, ResourceTypes.REPLICA_SETS, ResourceTypes.PODS));
  }

  private void rollOut(long seed) throws InterruptedException {
    var key = world.create(ResourceTypes.DEPLOYMENTS, "deployment", """
        metadata: {name: x}
        spec:
          replicas: %d
          selector: {matchLabels: {app: x}}
          strategy: {rollingUpdate: {maxSurge: %d, maxUnavailable: 1}}
          template: {metadata: {labels: {app: x}}, spec: {containers: [{name: c, image: first}]}}
        """.formatted(REPLICAS, SURGE));
    var random = new SplittableRandom(seed);
    try (var storm = new Storm(api, seed, ResourceTypes.DEPLOYMENTS, ResourceTypes.REPLICA_SETS, ResourceTypes.PODS)) {
      storm.run(DeploymentController::new);
      storm.run(context -> new ReplicaController(ReplicaKind.REPLICA_SET, context));
      for (int step = 0; step < STEPS; step++) {
        storm.step();
        disturb(ResourceTypes.DEPLOYMENTS, key, random);
        int wanted = client.list(ResourceTypes.REPLICA_SETS, Selection.of(key.namespace())).items().stream()
            .mapToInt(set -> set.path("spec").path("replicas").asInt()).sum();
        assertTrue(wanted <= REPLICAS + SURGE, () -> wanted + " replicas wanted");
        var bySet = world.active(key.namespace()).stream()
            .collect(Collectors.groupingBy(pod -> OwnerReferences.controllerUid(Pod.of(pod)), Collectors.counting()));
        assertTrue(bySet.values().stream().allMatch(count -> count <= REPLICAS + SURGE + storm.lostCreations()),
            () -> "pods by set: " + bySet);
      }
      image(ResourceTypes.DEPLOYMENTS, key, "last");
      storm.calm("the last template", () -> world.serve(key.namespace()),
          () -> isAll(key.namespace(), REPLICAS, "last"));
    }
  }

  @Seeds(3)
  void stateful_sets_have_no_other_pods_than_their_own_and_end_with_the_last_template(long seed)
      throws InterruptedException {
    var key = world.create(ResourceTypes.STATEFUL_SETS, "stateful", """
        metadata: {name: x}
        spec:
          serviceName: x
          replicas: %d
          selector: {matchLabels: {app: x}}
          template: {metadata: {labels: {app: x}}, spec: {containers: [{name: c, image: first}]}}
        """.formatted(REPLICAS));
    var random = new SplittableRandom(seed);
    try (var storm = new Storm(api, seed, ResourceTypes.STATEFUL_SETS, ResourceTypes.PODS)) {
      storm.run(StatefulSetController::new);
      for (int step = 0; step < STEPS; step++) {
        storm.step();
        disturb(ResourceTypes.STATEFUL_SETS, key, random);
        assertTrue(world.active(key.namespace()).stream().allMatch(pod -> Metadata.name(pod).matches("x-[0-3]")));
      }
      image(ResourceTypes.STATEFUL_SETS, key, "last");
      storm.calm("the last template", () -> world.serve(key.namespace()),
          () -> isAll(key.namespace(), REPLICAS, "last"));
    }
  }

  @Seeds(3)
  void daemon_sets_have_one_pod_on_each_node(long seed) throws InterruptedException {
    var key = world.create(ResourceTypes.DAEMON_SETS, "daemon", """
        metadata: {name: x}
        spec:
          selector: {matchLabels: {app: x}}
          template: {metadata: {labels: {app: x}}, spec: {containers: [{name: c, image: first}]}}
        """);
    var random = new SplittableRandom(seed);
    Function<ObjectNode, String> node = pod -> pod.at("/spec/affinity/nodeAffinity").toString();
    try (var storm = new Storm(api, seed, ResourceTypes.DAEMON_SETS, ResourceTypes.PODS)) {
      storm.run(DaemonSetController::new);
      for (int step = 0; step < STEPS; step++) {
        storm.step();
        disturb(ResourceTypes.DAEMON_SETS, key, random);
        var byNode = world.active(key.namespace()).stream().collect(Collectors.groupingBy(node, Collectors.counting()));
        assertTrue(byNode.values().stream().mapToLong(count -> count - 1).sum() <= storm.lostCreations(),
            () -> "pods by node: " + byNode);
      }
      image(ResourceTypes.DAEMON_SETS, key, "last");
      storm.calm("one pod on each node", () -> world.serve(key.namespace()),
          () -> isAll(key.namespace(), NODES, "last"));
      assertEquals(NODES, world.active(key.namespace()).stream().map(node).distinct().count());
    }
  }

  @Seeds(3)
  void a_namespace_goes_last(long seed) throws InterruptedException {
    var key = world.create(ResourceTypes.CONFIG_MAPS, "namespace", "{metadata: {name: x}}");
    var namespace = ObjectKey.of(key.namespace());
    for (int i = 0; i < 5; i++) {
      var pod = client.create(ResourceTypes.PODS, key.namespace(), Yaml.object(
          "{metadata: {name: p%d}, spec: {containers: [{name: c, image: i}]}}".formatted(i)));
      world.kubelet().bind(pod, "n0");
      client.create(ResourceTypes.SECRETS, key.namespace(), Yaml.object("{metadata: {name: s%d}}".formatted(i)));
    }
    try (var storm = new Storm(api, seed, ResourceTypes.NAMESPACES)) {
      storm.run(NamespaceController::new);
      client.delete(ResourceTypes.NAMESPACES, namespace, Deletion.defaults());
      for (int step = 0; step < STEPS; step++) {
        storm.step();
        if (step % 50 == 49) {
          world.serve(key.namespace());
        }
        assertTrue(isThere(namespace) || isEmpty(key.namespace()), "the namespace is gone, and not all that was in it");
      }
      storm.calm("an end", () -> world.serve(key.namespace()), () -> !isThere(namespace) && isEmpty(key.namespace()));
    }
  }

  private boolean isThere(ObjectKey namespace) {
    return client.list(ResourceTypes.NAMESPACES, Selection.ALL).items().stream().map(ObjectKey::of)
        .anyMatch(namespace::equals);
  }

  private boolean isEmpty(String namespace) {
    return List.of(ResourceTypes.PODS, ResourceTypes.SECRETS, ResourceTypes.CONFIG_MAPS).stream()
        .allMatch(type -> client.list(type, Selection.of(namespace)).items().isEmpty());
  }
}
