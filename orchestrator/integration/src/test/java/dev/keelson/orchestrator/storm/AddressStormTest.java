package dev.keelson.orchestrator.storm;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.controller.balancer.AddressPool;
import dev.keelson.orchestrator.controller.balancer.BalancerController;
import dev.keelson.orchestrator.controller.node.NodeIpamController;
import dev.keelson.orchestrator.controller.node.NodeTtlController;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.object.ClusterNetwork;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.seeds.Seeds;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.Function;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Addresses that are handed out, while those who have them come and go faster than the news of them. */
final class AddressStormTest {
  private static final int STEPS = 200;

  /** As many as there are addresses. */
  private static final int OWNERS = 4;

  @TempDir
  private Path directory;

  private SimulatedApi api;
  private ApiClient client;

  @BeforeEach
  void start() {
    api = SimulatedApi.start(directory);
    client = api.admin();
  }

  @AfterEach
  void stop() {
    api.close();
  }

  private List<String> addresses(ResourceType type, Function<ObjectNode, String> address) {
    return client.list(type, Selection.ALL).items().stream().map(address).filter(text -> !text.isEmpty()).toList();
  }

  /** Creates and deletes owners; nobody ever has what another has, and in the end everybody has something. */
  private void play(Storm storm, long seed, ResourceType type, String yaml, Function<ObjectNode, String> address)
      throws InterruptedException {
    var random = new SplittableRandom(seed);
    var namespace = type.equals(ResourceTypes.SERVICES) ? "default" : "";
    for (int step = 0; step < STEPS; step++) {
      storm.step();
      var key = new ObjectKey(namespace, "x" + random.nextInt(OWNERS));
      switch (random.nextInt(8)) {
        case 0, 1 -> TestEnvironment.unlessLate(
            () -> client.create(type, namespace, Yaml.object(yaml.formatted(key.name()))));
        case 2 -> TestEnvironment.unlessLate(() -> client.delete(type, key, Deletion.defaults()));
        default -> { }
      }
      var taken = addresses(type, address);
      assertEquals(new HashSet<>(taken).size(), taken.size(), () -> "two have the same: " + taken);
      if (random.nextInt(40) == 0) {
        storm.outage(Duration.ofHours(1));
      }
    }
    for (int owner = 0; owner < OWNERS; owner++) {
      var name = "x" + owner;
      TestEnvironment.unlessLate(() -> client.create(type, namespace, Yaml.object(yaml.formatted(name))));
    }
    storm.calm("an address for each", () -> { }, () -> new HashSet<>(addresses(type, address)).size() == OWNERS);
  }

  @Seeds(3)
  void no_two_nodes_have_the_same_addresses_for_pods(long seed) throws InterruptedException {
    try (var storm = new Storm(api, seed, ResourceTypes.NODES)) {
      storm.run(context -> new NodeIpamController(context, "10.1.0.0/22", "", ClusterNetwork.DEFAULT));
      storm.run(NodeTtlController::new);
      play(storm, seed, ResourceTypes.NODES, "{metadata: {name: %s}}",
          node -> node.at("/spec/podCIDR").asText());
    }
  }

  @Seeds(3)
  void no_two_services_have_the_same_address_outside(long seed) throws InterruptedException {
    var pool = AddressPool.parse(List.of("10.9.0.0/30"));
    try (var storm = new Storm(api, seed, ResourceTypes.SERVICES)) {
      storm.run(context -> new BalancerController(context, pool));
      play(storm, seed, ResourceTypes.SERVICES,
          "{metadata: {name: %s}, spec: {type: LoadBalancer, ports: [{port: 80}]}}",
          service -> service.at("/status/loadBalancer/ingress/0/ip").asText());
    }
  }
}
