package dev.keelson.orchestrator.storm;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.controller.disruption.DisruptionController;
import dev.keelson.orchestrator.controller.endpoint.EndpointSliceController;
import dev.keelson.orchestrator.controller.endpoint.EndpointsController;
import dev.keelson.orchestrator.controller.endpoint.MirroringController;
import dev.keelson.orchestrator.controller.quota.QuotaController;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.live.States;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.seeds.Seeds;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** What is counted and listed of pods, while these come and go faster than the news of them. */
final class ServiceStormTest {
  private static final int STEPS = 200;
  private static final int PODS = 4;

  private SimulatedApi api;
  private ApiClient client;
  private TestEnvironment world;

  @BeforeEach
  void start(@TempDir Path directory) {
    api = SimulatedApi.start(directory);
    client = api.admin();
    world = new TestEnvironment(api);
    client.create(ResourceTypes.NODES, "", Yaml.object("{metadata: {name: n1}}"));
  }

  @AfterEach
  void stop() {
    api.close();
  }

  /** Another pod, or one of them gone. */
  private void disturb(String namespace, SplittableRandom random) {
    var name = "p" + random.nextInt(PODS);
    switch (random.nextInt(8)) {
      case 0, 1 -> TestEnvironment.unlessLate(() -> create(namespace, name));
      case 2 -> world.active(namespace).stream().findFirst().ifPresent(world::delete);
      case 3, 4 -> serve(namespace);
      default -> { }
    }
  }

  private void create(String namespace, String name) {
    var pod = client.create(ResourceTypes.PODS, namespace, Yaml.object("""
        {metadata: {name: %s, labels: {app: x}}, spec: {containers: [{name: c, image: i}]}}
        """.formatted(name)));
    world.kubelet().bind(pod);
  }

  private void serve(String namespace) {
    world.serve(namespace);
    for (var pod : world.active(namespace).stream().filter(States::isReady).toList()) {
      var address = "10.1.0." + Metadata.name(pod).charAt(1);
      client.patch(ResourceTypes.PODS, ObjectKey.of(pod), Patch.strategic(Yaml.object(
          "{status: {podIP: %1$s, podIPs: [{ip: %1$s}]}}".formatted(address))).status());
    }
  }

  @Seeds(3)
  void services_lead_to_the_pods_that_there_are(long seed) throws InterruptedException {
    var key = world.create(ResourceTypes.SERVICES, "service",
        "{metadata: {name: x}, spec: {selector: {app: x}, ports: [{port: 80}]}}");
    var random = new SplittableRandom(seed);
    try (var storm = new Storm(api, seed, ResourceTypes.PODS, ResourceTypes.ENDPOINTS, ResourceTypes.ENDPOINT_SLICES)) {
      storm.run(EndpointsController::new);
      storm.run(EndpointSliceController::new);
      storm.run(MirroringController::new);
      for (int step = 0; step < STEPS; step++) {
        storm.step();
        disturb(key.namespace(), random);
        if (random.nextInt(50) == 0) {
          storm.outage(Duration.ofHours(1));
        }
      }
      storm.calm("all pods are served", () -> serve(key.namespace()), () -> {
        var ready = world.active(key.namespace()).stream().filter(States::isReady)
            .map(pod -> pod.path("status").path("podIP").asText()).sorted().toList();
        return ready.equals(addresses(client.get(ResourceTypes.ENDPOINTS, key).at("/subsets/0/addresses"), "ip"))
            && ready.equals(client.list(ResourceTypes.ENDPOINT_SLICES, Selection.of(key.namespace())).items().stream()
                .flatMap(slice -> addresses(slice.path("endpoints"), "addresses").stream()).sorted().toList());
      });
    }
  }

  private static List<String> addresses(JsonNode endpoints, String field) {
    return endpoints.valueStream().map(each -> each.path(field))
        .map(address -> address.isArray() ? address.path(0).asText() : address.asText()).sorted().toList();
  }

  @Seeds(3)
  void quotas_are_never_exceeded_and_never_full_of_what_is_gone(long seed) throws InterruptedException {
    var key = world.create(ResourceTypes.RESOURCE_QUOTAS, "quota",
        "{metadata: {name: x}, spec: {hard: {pods: 2}}}");
    var random = new SplittableRandom(seed);
    try (var storm = new Storm(api, seed, ResourceTypes.PODS, ResourceTypes.RESOURCE_QUOTAS)) {
      storm.run(QuotaController::new);
      for (int step = 0; step < STEPS; step++) {
        storm.step();
        disturb(key.namespace(), random);
        assertTrue(world.active(key.namespace()).size() <= 2, "more pods than the quota lets be");
        if (random.nextInt(50) == 0) {
          storm.deliverAll();
          storm.outage(Duration.ofMinutes(10));
        }
      }
      world.active(key.namespace()).forEach(world::delete);
      // The pods stay where they are: their node is lost.
      storm.calm("room for others", () -> { }, () ->
          client.get(ResourceTypes.RESOURCE_QUOTAS, key).at("/status/used/pods").asText().equals("0"));
    }
  }

  @Seeds(3)
  void evictions_leave_what_a_budget_wants(long seed) throws InterruptedException {
    var key = world.create(ResourceTypes.POD_DISRUPTION_BUDGETS, "budget",
        "{metadata: {name: x}, spec: {minAvailable: 2, selector: {matchLabels: {app: x}}}}");
    var random = new SplittableRandom(seed);
    try (var storm = new Storm(api, seed, ResourceTypes.PODS, ResourceTypes.POD_DISRUPTION_BUDGETS)) {
      storm.run(DisruptionController::new);
      int evictions = 0;
      for (int step = 0; step < 2 * STEPS; step++) {
        storm.step();
        int healthy = healthy(key.namespace());
        switch (random.nextInt(6)) {
          case 0 -> TestEnvironment.unlessLate(() -> create(key.namespace(), "p" + random.nextInt(PODS)));
          case 1 -> serve(key.namespace());
          case 2, 3 -> {
            boolean evicted = evict(key.namespace());
            evictions += evicted ? 1 : 0;
            assertTrue(!evicted || healthy > 2, "one of two was evicted");
          }
          default -> { }
        }
        if (random.nextInt(50) == 0) {
          // Without a leap: evictions are dated by the API server, whose clock does not leap along.
          storm.outage(Duration.ZERO);
        }
      }
      assertTrue(evictions > 0, "nothing was ever evicted");
    }
  }

  private int healthy(String namespace) {
    return (int) world.active(namespace).stream().filter(States::isReady).count();
  }

  private boolean evict(String namespace) {
    var pod = world.active(namespace).stream().filter(States::isReady).findFirst();
    if (pod.isEmpty()) {
      return false;
    }
    try {
      var key = ObjectKey.of(pod.get());
      client.post(ResourceTypes.PODS, key, "eviction", Yaml.object(
          "{apiVersion: policy/v1, kind: Eviction, metadata: {name: %s, namespace: %s}}"
              .formatted(key.name(), key.namespace())));
      return true;
    } catch (Refusal refusal) {
      assertEquals(429, refusal.code(), refusal::text);
      return false;
    }
  }
}
