package dev.keelson.orchestrator.controller.binding;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.controller.volume.AttributesClassProtectionController;
import dev.keelson.orchestrator.controller.volume.ClaimProtectionController;
import dev.keelson.orchestrator.controller.volume.VolumeProtectionController;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.live.Eventually;
import dev.keelson.orchestrator.live.LiveApi;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.object.ObjectKey;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class AttributesClassTest {
  private static final ObjectKey GOLD = ObjectKey.of("gold");
  private static final ObjectKey CLAIM = new ObjectKey("default", "c");

  @TempDir
  private Path directory;

  @Test
  void a_claim_gets_a_volume_of_its_class_which_stays_while_either_names_it() {
    try (var api = LiveApi.start(directory)) {
      var client = api.admin();
      for (var name : List.of("gold", "unused")) {
        client.create(ResourceTypes.VOLUME_ATTRIBUTES_CLASSES, "",
            Yaml.object("{metadata: {name: " + name + "}, driverName: d.example.com, parameters: {iops: '9'}}"));
      }
      var volume = "{metadata: {name: %s}, spec: {capacity: {storage: %s}, accessModes: [ReadWriteOnce],"
          + " csi: {driver: d.example.com, volumeHandle: h}%s}}";
      client.create(ResourceTypes.PERSISTENT_VOLUMES, "", Yaml.object(volume.formatted("plain", "1Mi", "")));
      client.create(ResourceTypes.PERSISTENT_VOLUMES, "",
          Yaml.object(volume.formatted("quick", "2Mi", ", volumeAttributesClassName: gold")));
      client.create(ResourceTypes.PERSISTENT_VOLUME_CLAIMS, "default", Yaml.object("""
          metadata: {name: c}
          spec: {volumeAttributesClassName: gold, accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Mi}}}
          """));
      api.run("persistent-volume-binder", 1, BinderController::new);
      api.run("volumeattributesclass-protection-controller", 1, AttributesClassProtectionController::new);
      var eventually = new Eventually(api, ResourceTypes.PERSISTENT_VOLUME_CLAIMS,
          ResourceTypes.VOLUME_ATTRIBUTES_CLASSES);
      Supplier<ObjectNode> claim = () -> client.get(ResourceTypes.PERSISTENT_VOLUME_CLAIMS, CLAIM);
      eventually.that(() -> claim.get().toString(), () -> claim.get().at("/status/phase").asText().equals("Bound"));
      assertEquals("quick", claim.get().at("/spec/volumeName").asText());
      assertEquals("gold", claim.get().at("/status/currentVolumeAttributesClassName").asText());

      Supplier<List<String>> classes = () -> client.list(ResourceTypes.VOLUME_ATTRIBUTES_CLASSES, Selection.ALL)
          .items().stream().map(Metadata::name).toList();
      client.delete(ResourceTypes.VOLUME_ATTRIBUTES_CLASSES, GOLD, Deletion.defaults());
      client.delete(ResourceTypes.VOLUME_ATTRIBUTES_CLASSES, ObjectKey.of("unused"), Deletion.defaults());
      eventually.that(() -> classes.get().toString(), () -> classes.get().equals(List.of("gold")));

      client.delete(ResourceTypes.PERSISTENT_VOLUME_CLAIMS, CLAIM, Deletion.defaults());
      client.delete(ResourceTypes.PERSISTENT_VOLUMES, ObjectKey.of("quick"), Deletion.defaults());
      assertEquals(List.of("gold"), classes.get());
      api.run("pvc-protection-controller", 1, ClaimProtectionController::new);
      api.run("pv-protection-controller", 1, VolumeProtectionController::new);
      eventually.that(() -> classes.get().toString(), () -> classes.get().isEmpty());
    }
  }
}
