package dev.keelson.orchestrator.operations.volume;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.live.Eventually;
import dev.keelson.orchestrator.live.LiveApi;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaimPhase;
import dev.keelson.orchestrator.types.storage.v1.StorageClass;
import dev.keelson.orchestrator.volume.PersistentVolumes;
import dev.keelson.orchestrator.volume.data.LocalStorage;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ExpansionTest {
  private static final ObjectKey CLAIM = new ObjectKey("default", "c");

  @Test
  void the_capacity_rises_only_after_the_node_has_grown_the_volume(@TempDir Path directory) throws Exception {
    try (var api = LiveApi.start(directory)) {
      var client = api.admin();
      requestMore(client);
      var log = new ArrayList<String>();
      EventRecorder events = (_, _, reason, _) -> log.add(reason);
      var full = new Expansion(client, (_, _, _) -> {
        throw new IOException("no room");
      }, events);
      assertThrows(IOException.class, () -> full.run(CLAIM));
      assertEquals("1Gi 1Gi", capacities(client));

      var expansion = new Expansion(client, (node, name, bytes) -> log.add(node + " " + name + " " + bytes), events);
      expansion.run(CLAIM);
      expansion.run(CLAIM);
      assertEquals("2Gi 2Gi", capacities(client));
      assertEquals(List.of("VolumeResizeFailed", "n1 v 2147483648", "VolumeResizeSuccessful"), log);
    }
  }

  @Test
  void the_leader_adds_the_sized_class_to_that_of_the_agents(@TempDir Path directory) throws Exception {
    try (var api = LiveApi.start(directory);
        var _ = ClaimControllers.start((RestClient) api.admin(), () -> true)) {
      api.admin().create(ResourceTypes.STORAGE_CLASSES, "",
          Yaml.object("{metadata: {name: local}, provisioner: local.keelson.dev}"));
      new Eventually(api, ResourceTypes.STORAGE_CLASSES).that(() -> "the class is missing",
          () -> api.admin().find(StorageClass.TYPE, ObjectKey.of("local-sized")).isPresent());
    }
  }

  private static void requestMore(ApiClient client) {
    assertTrue(LocalStorage.isSized(client.create(StorageClass.TYPE, "", SizedClaims.storageClass())));
    client.create(ResourceTypes.PERSISTENT_VOLUMES, "", Yaml.object("""
        metadata:
          name: v
          annotations: {pv.kubernetes.io/provisioned-by: local.keelson.dev, keelson.dev/enforced-size: "true"}
        spec:
          capacity: {storage: 1Gi}
          accessModes: [ReadWriteOnce]
          local: {path: /data}
          claimRef: {namespace: default, name: c}
          nodeAffinity:
            required:
              nodeSelectorTerms: [{matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [n1]}]}]
        """));
    var claim = client.create(PersistentVolumeClaim.TYPE, "default", PersistentVolumeClaim.of(Yaml.object("""
        metadata: {name: c}
        spec: {volumeName: v, accessModes: [ReadWriteOnce], resources: {requests: {storage: 2Gi}}}
        """))).copy();
    claim.editStatus().setPhase(PersistentVolumeClaimPhase.BOUND).editCapacity().texts().put("storage", "1Gi");
    client.updateStatus(PersistentVolumeClaim.TYPE, claim);
  }

  private static String capacities(ApiClient client) {
    return PersistentVolumes.capacity(client.get(PersistentVolume.TYPE, ObjectKey.of("v"))).text() + " "
        + client.get(PersistentVolumeClaim.TYPE, CLAIM).status().capacity().getOrZero("storage").text();
  }
}
