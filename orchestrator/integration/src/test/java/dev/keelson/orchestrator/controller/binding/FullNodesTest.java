package dev.keelson.orchestrator.controller.binding;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.live.Eventually;
import dev.keelson.orchestrator.live.LiveApi;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.volume.VolumeAnnotations;
import dev.keelson.orchestrator.volume.VolumeClaims;
import dev.keelson.orchestrator.volume.data.LocalStorage;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FullNodesTest {
  @Test
  void a_sized_claim_is_scheduled_again_when_its_node_runs_out_of_room(@TempDir Path directory) {
    try (var api = LiveApi.start(directory)) {
      var client = api.admin();
      client.create(ResourceTypes.NODES, "", Yaml.object("metadata: {name: n1}"));
      publish(client, 1 << 30);
      client.create(ResourceTypes.STORAGE_CLASSES, "", Yaml.object("""
          {metadata: {name: sized}, provisioner: local.keelson.dev, volumeBindingMode: WaitForFirstConsumer,
           parameters: {enforceSize: "true"}}"""));
      client.create(ResourceTypes.PERSISTENT_VOLUME_CLAIMS, "default", Yaml.object("""
          metadata: {name: c, annotations: {volume.kubernetes.io/selected-node: n1}}
          spec: {storageClassName: sized, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
          """));
      api.run("persistent-volume-binder", 1, BinderController::new);
      var eventually = new Eventually(api, ResourceTypes.PERSISTENT_VOLUME_CLAIMS);
      eventually.that(() -> "no provisioner is asked",
          () -> !claim(client).annotation(VolumeAnnotations.PROVISIONER).isEmpty());
      assertEquals("n1", VolumeClaims.selectedNode(claim(client)));
      publish(client, (1 << 30) - 1);
      eventually.that(() -> "the node stays selected", () -> VolumeClaims.selectedNode(claim(client)).isEmpty());
    }
  }

  private static void publish(ApiClient client, long room) {
    var node = client.get(Node.TYPE, ObjectKey.of("n1")).copy();
    VolumeAnnotations.put(node, LocalStorage.FREE_SPACE, LocalStorage.freeSpaceText(node, room));
    client.update(Node.TYPE, node);
  }

  private static PersistentVolumeClaim claim(ApiClient client) {
    return client.get(PersistentVolumeClaim.TYPE, new ObjectKey("default", "c"));
  }
}
