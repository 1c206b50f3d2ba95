package dev.keelson.orchestrator.program;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.live.LiveApi;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ControlPlaneLabelTest {
  private static final List<String> SERVER = List.of("10.0.0.1");

  private static void register(ApiClient client, String name, String address) {
    client.create(ResourceTypes.NODES, "", Yaml.object(
        "{metadata: {name: %s}, status: {addresses: [{type: InternalIP, address: '%s'}]}}".formatted(name, address)));
  }

  private static boolean isLabelled(ApiClient client, String name) {
    return client.get(ResourceTypes.NODES, ObjectKey.of(name)).at("/metadata/labels").has(ControlPlaneLabel.LABEL);
  }

  @Test
  void only_the_node_with_the_servers_name_and_address_is_labelled(@TempDir Path directory) throws Exception {
    try (var api = LiveApi.start(directory); var _ = new ControlPlaneLabel(api.admin(), "m1", SERVER).start()) {
      var labelled = new CountDownLatch(1);
      api.informers().listen(ResourceTypes.NODES, (_, after) -> after
          .filter(node -> node.at("/metadata/labels").has(ControlPlaneLabel.LABEL))
          .ifPresent(_ -> labelled.countDown()));
      register(api.admin(), "same-address", "10.0.0.1");
      register(api.admin(), "same-name", "10.0.0.2");
      register(api.admin(), "m1", "10.0.0.1");
      new ControlPlaneLabel(api.admin(), "same-name", SERVER)
          .reconcile(api.admin().get(Node.TYPE, ObjectKey.of("same-name")));

      assertTrue(labelled.await(2, TimeUnit.MINUTES));
      assertTrue(isLabelled(api.admin(), "m1"));
      assertFalse(isLabelled(api.admin(), "same-address") || isLabelled(api.admin(), "same-name"));
    }
  }
}
