package dev.keelson.orchestrator.controller.stateful;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.fixture.Patience;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.live.Eventually;
import dev.keelson.orchestrator.live.LiveApi;
import dev.keelson.orchestrator.live.States;
import dev.keelson.orchestrator.live.TestKubelet;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.apps.v1.StatefulSet;
import dev.keelson.seeds.Seeds;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Stateful sets on a real API server, with a kubelet that does what the test wants. */
final class StatefulSetControllerTest {
  private static final ObjectKey KEY = new ObjectKey("default", "web");

  @TempDir
  private Path directory;

  private static ObjectNode set(String spec) {
    return Yaml.object("""
        {metadata: {name: 'web', namespace: 'default'}, spec: {%s, serviceName: 'web',
         selector: {matchLabels: {app: 'web'}}, template: {metadata: {labels: {app: 'web'}},
         spec: {containers: [{name: 'c', image: 'one'}]}}}}""".formatted(spec));
  }

  private static LiveApi start(Path directory, long seed) {
    var api = LiveApi.start(directory);
    api.run("statefulset-controller", seed, StatefulSetController::new);
    return api;
  }

  private static List<ObjectNode> pods(ApiClient client) {
    return client.list(ResourceTypes.PODS, Selection.of("default")).items();
  }

  private static void patch(ApiClient client, String text) {
    client.patch(ResourceTypes.STATEFUL_SETS, KEY, Patch.strategic(Yaml.object(text)));
  }

  private static boolean isSettled(ObjectNode set) {
    var status = set.path("status");
    int replicas = StatefulSets.replicas(StatefulSet.of(set));
    return status.path("observedGeneration").asLong() == Metadata.generation(set)
        && status.path("replicas").asInt() == replicas
        && status.path("readyReplicas").asInt() == replicas
        && status.path("updatedReplicas").asInt() == replicas
        && status.path("currentRevision").equals(status.path("updateRevision"));
  }

  /** Shows the kubelet all pods, again and again, until the set is as it should be. */
  private static ObjectNode settle(ApiClient client, Consumer<List<ObjectNode>> kubelet) {
    var patience = new Patience();
    while (patience.lasts()) {
      var set = client.get(ResourceTypes.STATEFUL_SETS, KEY);
      if (isSettled(set)) {
        return set;
      }
      kubelet.accept(pods(client));
    }
    throw new AssertionError("not settled: " + client.get(ResourceTypes.STATEFUL_SETS, KEY).path("status"));
  }

  private static void serve(TestKubelet kubelet, List<ObjectNode> pods) {
    for (var pod : pods) {
      if (Metadata.isDeleting(pod)) {
        kubelet.remove(pod);
      } else if (pod.at("/spec/nodeName").asText().isEmpty()) {
        kubelet.bind(pod);
      } else if (!States.isReady(pod)) {
        kubelet.run(pod);
      }
    }
  }

  /** All before the last one are ready, and none is missing. */
  private static void assertInOrder(List<ObjectNode> pods) {
    var ready = new HashMap<Integer, Boolean>();
    pods.forEach(pod -> ready.put(SetPod.ordinal("web", Metadata.name(pod)).orElseThrow(), States.isReady(pod)));
    for (int ordinal = 0; ordinal < ready.size() - 1; ordinal++) {
      assertEquals(true, ready.get(ordinal), "pods " + ready);
    }
  }

  @Test
  void pods_come_go_and_change_in_order() {
    try (var api = start(directory, 1)) {
      var client = api.admin();
      var kubelet = new TestKubelet(client);
      client.create(ResourceTypes.STATEFUL_SETS, "default", set("replicas: 3, volumeClaimTemplates: [{metadata: {name:"
          + " 'data'}, spec: {accessModes: ['ReadWriteOnce'], resources: {requests: {storage: '1Gi'}}}}]"));
      settle(client, pods -> {
        assertInOrder(pods);
        serve(kubelet, pods);
      });
      assertEquals(List.of("data-web-0", "data-web-1", "data-web-2"),
          client.list(ResourceTypes.PERSISTENT_VOLUME_CLAIMS, Selection.of("default")).items().stream()
              .map(Metadata::name).sorted().toList());
      patch(client, "{spec: {template: {spec: {containers: [{name: 'c', image: 'two'}]}}}}");
      settle(client, pods -> serve(kubelet, pods));
      assertTrue(pods(client).stream()
          .allMatch(pod -> pod.path("spec").path("containers").get(0).path("image").asText().equals("two")));
      assertEquals(2, client.list(ResourceTypes.CONTROLLER_REVISIONS, Selection.of("default")).items().size());
      patch(client, "{spec: {replicas: 1}}");
      settle(client, pods -> serve(kubelet, pods));
      assertEquals(List.of("web-0"), pods(client).stream().map(Metadata::name).toList());
    }
  }

  /** What kubectl compares with the set as it would write it, byte by byte, before it rolls back. */
  @Test
  void a_revision_has_the_bytes_of_kubernetes() {
    try (var api = start(directory, 1)) {
      var client = api.admin();
      client.create(ResourceTypes.STATEFUL_SETS, "default", set("replicas: 0"));
      settle(client, _ -> { });
      assertEquals("{'spec':{'template':{'$patch':'replace',"
          + "'metadata':{'creationTimestamp':null,'labels':{'app':'web'}},"
          + "'spec':{'containers':[{'image':'one','imagePullPolicy':'Always','name':'c','resources':{},"
          + "'terminationMessagePath':'/dev/termination-log','terminationMessagePolicy':'File'}],"
          + "'dnsPolicy':'ClusterFirst','restartPolicy':'Always','schedulerName':'default-scheduler',"
          + "'securityContext':{},'terminationGracePeriodSeconds':30}}}}",
          client.list(ResourceTypes.CONTROLLER_REVISIONS, Selection.of("default")).items().getFirst().path("data")
              .toString().replace('"', '\''));
    }
  }

  /** Somebody's finalizer holds the old claim, as while a snapshot is made of it. */
  @Test
  void a_pod_comes_back_when_its_claim_is_slow_to_go() {
    try (var api = start(directory, 1)) {
      var client = api.admin();
      var kubelet = new TestKubelet(client);
      client.create(ResourceTypes.STATEFUL_SETS, "default", set("replicas: 1, volumeClaimTemplates: [{metadata: {name:"
          + " 'data'}, spec: {accessModes: ['ReadWriteOnce'], resources: {requests: {storage: '1Gi'}}}}]"));
      settle(client, pods -> serve(kubelet, pods));
      var claim = new ObjectKey("default", "data-web-0");
      client.patch(ResourceTypes.PERSISTENT_VOLUME_CLAIMS, claim,
          Patch.merge(Yaml.object("{metadata: {finalizers: ['example.com/snapshot']}}")));
      var old = Metadata.uid(client.get(ResourceTypes.PERSISTENT_VOLUME_CLAIMS, claim));
      client.delete(ResourceTypes.PERSISTENT_VOLUME_CLAIMS, claim, Deletion.defaults());
      pods(client).forEach(pod -> delete(client, pod));
      var eventually = new Eventually(api, ResourceTypes.PODS, ResourceTypes.EVENTS);
      eventually.that(() -> "nobody says why there is no pod", () -> {
        pods(client).stream().filter(Metadata::isDeleting).forEach(kubelet::remove);
        return client.list(ResourceTypes.EVENTS, Selection.of("default")).items().stream().anyMatch(event ->
            event.path("message").asText().endsWith("failed error: pvc data-web-0 is being deleted"));
      });
      assertTrue(pods(client).isEmpty());
      client.patch(ResourceTypes.PERSISTENT_VOLUME_CLAIMS, claim,
          Patch.merge(Yaml.object("{metadata: {finalizers: null}}")));
      eventually.that(() -> "no pod comes back", () -> !pods(client).isEmpty());
      assertNotEquals(old, Metadata.uid(client.get(ResourceTypes.PERSISTENT_VOLUME_CLAIMS, claim)));
    }
  }

  @Seeds(3)
  void whatever_happens_there_is_one_pod_for_each_ordinal(long seed) {
    var random = new SplittableRandom(seed);
    try (var api = start(directory, seed)) {
      var client = api.admin();
      var kubelet = new TestKubelet(client);
      var policy = random.nextBoolean() ? "Parallel" : "OrderedReady";
      client.create(ResourceTypes.STATEFUL_SETS, "default",
          set("podManagementPolicy: '%s', replicas: %d".formatted(policy, random.nextInt(1, 5))));
      for (int step = 0; step < 150; step++) {
        var pods = pods(client);
        assertTrue(pods.stream().allMatch(pod -> SetPod.ordinal("web", Metadata.name(pod)).isPresent()));
        pods.forEach(pod -> move(client, kubelet, random, pod));
        disturb(client, random);
      }
      // The status may still be that from before the last step: only a new template shows that all has been seen.
      patch(client, "{spec: {template: {spec: {containers: [{name: 'c', image: 'last'}]}}}}");
      var set = settle(client, pods -> {
        pods.stream().filter(States::isEnded).forEach(kubelet::remove);
        serve(kubelet, pods);
      });
      int replicas = StatefulSets.replicas(StatefulSet.of(set));
      assertEquals(IntStream.range(0, replicas).mapToObj(ordinal -> "web-" + ordinal).toList(),
          pods(client).stream().map(Metadata::name).sorted().toList());
    }
  }

  private static void disturb(ApiClient client, RandomGenerator random) {
    switch (random.nextInt(10)) {
      case 0 -> patch(client, "{spec: {replicas: %d}}".formatted(random.nextInt(6)));
      case 1 -> patch(client, "{spec: {template: {spec: {containers: [{name: 'c', image: 'i%d'}]}}}}"
          .formatted(random.nextInt(4)));
      case 2 -> patch(client, "{metadata: {annotations: {noise: '%d'}}}".formatted(random.nextInt()));
      default -> { }
    }
  }

  private static void move(ApiClient client, TestKubelet kubelet, RandomGenerator random, ObjectNode pod) {
    switch (random.nextInt(8)) {
      case 0 -> kubelet.bind(pod);
      case 1, 2 -> kubelet.run(pod);
      case 3 -> kubelet.unready(pod);
      case 4 -> kubelet.end(pod, random.nextInt(2));
      case 5 -> delete(client, pod);
      case 6 -> serve(kubelet, List.of(pod));
      default -> { }
    }
  }

  private static void delete(ApiClient client, ObjectNode pod) {
    try {
      client.delete(ResourceTypes.PODS, ObjectKey.of(pod), Deletion.background().ifUid(Metadata.uid(pod)));
    } catch (Refusal late) {
      // Somebody else was quicker; that happens.
    }
  }
}
