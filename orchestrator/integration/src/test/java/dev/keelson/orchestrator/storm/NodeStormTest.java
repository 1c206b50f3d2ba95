package dev.keelson.orchestrator.storm;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.controller.node.NodeLifecycleController;
import dev.keelson.orchestrator.controller.node.TaintEvictionController;
import dev.keelson.orchestrator.controller.podgc.PodGcController;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.value.Times;
import dev.keelson.seeds.Seeds;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.io.TempDir;

/** Nodes that are well, and controllers that were not there to see it. */
final class NodeStormTest {
  private static final int STEPS = 200;
  private static final int NODES = 3;

  @TempDir
  private Path directory;

  @Seeds(3)
  void pods_on_healthy_nodes_stay(long seed) throws InterruptedException {
    var random = new SplittableRandom(seed);
    try (var api = SimulatedApi.start(directory);
        var storm = new Storm(api, seed, ResourceTypes.NODES, ResourceTypes.PODS)) {
      var client = api.admin();
      var world = new TestEnvironment(api);
      for (int node = 0; node < NODES; node++) {
        client.create(ResourceTypes.NODES, "", Yaml.object("{metadata: {name: n%d}}".formatted(node)));
        var pod = client.create(ResourceTypes.PODS, "default",
            Yaml.object("{metadata: {name: p%d}, spec: {containers: [{name: c, image: i}]}}".formatted(node)));
        world.kubelet().bind(pod, "n" + node);
      }
      report(client, storm);
      storm.run(NodeLifecycleController::new);
      storm.run(TaintEvictionController::new);
      storm.run(PodGcController::new);
      for (int step = 0; step < STEPS; step++) {
        storm.step();
        if (random.nextInt(20) == 0) {
          // While nobody could reach it, it was written down as lost.
          taint(client, "n" + random.nextInt(NODES));
          storm.outage(Duration.ofMinutes(random.nextInt(1, 600)));
          report(client, storm);
        }
        assertEquals(NODES, world.active("default").size(), "a pod was evicted from a healthy node");
      }
      storm.calm("no taints", () -> report(client, storm), () -> nodes(client).stream()
          .allMatch(node -> node.path("spec").path("taints").isEmpty()));
      assertEquals(NODES, world.active("default").size(), "a pod was evicted from a healthy node");
    }
  }

  private static List<ObjectNode> nodes(ApiClient client) {
    return client.list(ResourceTypes.NODES, Selection.ALL).items();
  }

  private static void taint(ApiClient client, String node) {
    client.patch(ResourceTypes.NODES, ObjectKey.of(node), Patch.merge(Yaml.object("""
        spec: {taints: [{key: node.kubernetes.io/unreachable, effect: NoExecute, timeAdded: '2020-01-01T00:00:00Z'}]}
        """)));
  }

  private static void report(ApiClient client, Storm storm) {
    for (var node : nodes(client)) {
      client.patch(ResourceTypes.NODES, ObjectKey.of(node), Patch.strategic(Yaml.object("""
          status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '%s'}]}
          """.formatted(Times.seconds(storm.now())))).status());
    }
  }
}
