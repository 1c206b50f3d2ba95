package dev.keelson.orchestrator.controller.binding;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.controller.volume.VolumeProtectionController;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.live.Eventually;
import dev.keelson.orchestrator.live.LiveApi;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.volume.VolumeClaims;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DeletedNodesTest {
  private static final String LOCAL = "local.keelson.dev";

  @TempDir
  private Path directory;

  /** One whose claim has been deleted. */
  private static void volume(ApiClient client, String name, String provisioner, String policy, String node) {
    client.create(ResourceTypes.PERSISTENT_VOLUMES, "", Yaml.object("""
        metadata: {name: %s, annotations: {pv.kubernetes.io/provisioned-by: %s}}
        spec:
          capacity: {storage: 1Mi}
          accessModes: [ReadWriteOnce]
          local: {path: /data}
          persistentVolumeReclaimPolicy: %s
          claimRef: {namespace: default, name: deleted, uid: c1}
          nodeAffinity:
            required:
              nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [%s]}]}]
        """.formatted(name, provisioner, policy, node)));
  }

  private static List<String> volumes(ApiClient client) {
    return client.list(ResourceTypes.PERSISTENT_VOLUMES, Selection.ALL).items().stream()
        .map(volume -> Metadata.name(volume) + " " + volume.at("/status/phase").asText()).toList();
  }

  @Test
  void a_released_local_volume_is_deleted_with_its_node_and_no_other_is() {
    try (var api = LiveApi.start(directory)) {
      var client = api.admin();
      client.create(ResourceTypes.NODES, "", Yaml.object("metadata: {name: there}"));
      volume(client, "abandoned", LOCAL, "Delete", "gone");
      volume(client, "foreign", "example.com/disks", "Delete", "gone");
      volume(client, "retained", LOCAL, "Retain", "gone");
      volume(client, "waiting", LOCAL, "Delete", "there");
      api.run("persistent-volume-binder", 1, BinderController::new);
      api.run("pv-protection-controller", 1, VolumeProtectionController::new);
      var eventually = new Eventually(api, ResourceTypes.PERSISTENT_VOLUMES);
      eventually.that(() -> volumes(client).toString(),
          () -> volumes(client).equals(List.of("foreign Released", "retained Released", "waiting Released")));
      client.delete(ResourceTypes.NODES, ObjectKey.of("there"), Deletion.defaults());
      eventually.that(() -> volumes(client).toString(), () -> volumes(client).size() == 2);
      assertEquals(List.of("foreign Released", "retained Released"), volumes(client));
    }
  }

  @Test
  void a_claim_that_waits_for_a_deleted_node_is_scheduled_again() {
    try (var api = LiveApi.start(directory)) {
      var client = api.admin();
      client.create(ResourceTypes.NODES, "", Yaml.object("metadata: {name: there}"));
      client.create(ResourceTypes.STORAGE_CLASSES, "", Yaml.object(
          "{metadata: {name: local}, provisioner: " + LOCAL + ", volumeBindingMode: WaitForFirstConsumer}"));
      client.create(ResourceTypes.PERSISTENT_VOLUME_CLAIMS, "default", Yaml.object("""
          metadata: {name: c, annotations: {volume.kubernetes.io/selected-node: there}}
          spec: {storageClassName: local, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
          """));
      api.run("persistent-volume-binder", 1, BinderController::new);
      var eventually = new Eventually(api, ResourceTypes.PERSISTENT_VOLUME_CLAIMS);
      eventually.that(() -> "no provisioner is asked", () -> claim(client).toString().contains("storage-provisioner"));
      assertEquals("there", VolumeClaims.selectedNode(PersistentVolumeClaim.of(claim(client))));
      client.delete(ResourceTypes.NODES, ObjectKey.of("there"), Deletion.defaults());
      eventually.that(() -> claim(client).toString(),
          () -> VolumeClaims.selectedNode(PersistentVolumeClaim.of(claim(client))).isEmpty());
    }
  }

  private static ObjectNode claim(ApiClient client) {
    return client.get(ResourceTypes.PERSISTENT_VOLUME_CLAIMS, new ObjectKey("default", "c"));
  }
}
