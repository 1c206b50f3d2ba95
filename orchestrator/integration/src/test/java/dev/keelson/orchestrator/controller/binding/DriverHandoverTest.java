package dev.keelson.orchestrator.controller.binding;

import static dev.keelson.orchestrator.client.ResourceTypes.EVENTS;
import static dev.keelson.orchestrator.client.ResourceTypes.PERSISTENT_VOLUMES;
import static dev.keelson.orchestrator.client.ResourceTypes.PERSISTENT_VOLUME_CLAIMS;
import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.controller.volume.ExpandController;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.live.Eventually;
import dev.keelson.orchestrator.live.LiveApi;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.volume.VolumeAnnotations;
import java.nio.file.Path;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The test acts as the sidecars of a CSI driver. */
final class DriverHandoverTest {
  private static final ObjectKey CLAIM = new ObjectKey("default", "c");
  private static final ObjectKey VOLUME = ObjectKey.of("v");
  private static final String DRIVER = "disk.csi.azure.com";

  @Test
  void a_claim_is_passed_to_the_driver_that_replaces_the_provisioner_of_a_later_default_class(@TempDir Path directory) {
    try (var api = LiveApi.start(directory)) {
      var client = api.admin();
      var eventually = new Eventually(api, PERSISTENT_VOLUME_CLAIMS, PERSISTENT_VOLUMES, EVENTS);
      api.run("persistent-volume-binder", 1, BinderController::new);
      api.run("expand-controller", 1, ExpandController::new);
      var claim = client.create(PERSISTENT_VOLUME_CLAIMS, "default", Yaml.object(
          "{metadata: {name: c}, spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}}"));
      client.create(ResourceTypes.STORAGE_CLASSES, "", Yaml.object("""
          metadata: {name: disks, annotations: {storageclass.kubernetes.io/is-default-class: 'true'}}
          provisioner: kubernetes.io/azure-disk
          allowVolumeExpansion: true"""));
      Supplier<ObjectNode> current = () -> client.get(PERSISTENT_VOLUME_CLAIMS, CLAIM);
      eventually.that(() -> current.get().toString(),
          () -> ApiObject.of(current.get()).annotation(VolumeAnnotations.PROVISIONER).equals(DRIVER));

      client.create(PERSISTENT_VOLUMES, "", Yaml.object("""
          metadata:
            name: v
            annotations:
              pv.kubernetes.io/provisioned-by: kubernetes.io/azure-disk
              volume.alpha.kubernetes.io/pre-resize-capacity: 1Gi
          spec:
            {storageClassName: disks, capacity: {storage: 2Gi}, accessModes: [ReadWriteOnce],
             claimRef: {namespace: default, name: c, uid: %s},
             azureDisk: {kind: Managed, diskName: d, diskURI: /subscriptions/d}}""".formatted(Metadata.uid(claim))));
      eventually.that(() -> current.get().toString(),
          () -> current.get().at("/status/capacity/storage").asText().equals("1Gi"));
      eventually.that(() -> "no migrated-to", () -> client.get(PersistentVolume.TYPE, VOLUME)
        .annotation(VolumeAnnotations.MIGRATED_TO).equals(DRIVER));

      client.patch(PERSISTENT_VOLUME_CLAIMS, CLAIM,
          Patch.merge(Yaml.node("{spec: {resources: {requests: {storage: 3Gi}}}}")));
      eventually.that(() -> "no event", () -> !client.list(EVENTS, Selection.ofFields("reason=ExternalExpanding"))
          .items().isEmpty());
      assertEquals(DRIVER, ApiObject.of(current.get()).annotation("volume.kubernetes.io/storage-resizer"));
    }
  }
}
