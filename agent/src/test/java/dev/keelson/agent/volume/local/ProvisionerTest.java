package dev.keelson.agent.volume.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.linux.FakeLinux;
import dev.keelson.agent.pod.environment.FakeApi;
import dev.keelson.agent.volume.files.Mounting;
import dev.keelson.agent.volume.files.Permissions;
import dev.keelson.orchestrator.client.ObjectKey;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.storage.v1.StorageClass;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ProvisionerTest {
  private static final String CLAIM = """
      {'metadata': {'name': 'data-db-0', 'namespace': 'ns', 'uid': 'c1', 'annotations': {
        'volume.kubernetes.io/storage-provisioner': 'local.keelson.dev',
        'volume.kubernetes.io/selected-node': '%s'}},
       'spec': {'storageClassName': 'local', 'accessModes': ['ReadWriteOnce'], 'volumeMode': '%s',
        'resources': {'requests': {'storage': '1Gi'}}}}""";

  private final FakeApi api = new FakeApi();
  private final List<String> events = new ArrayList<>();
  private Path directory = Path.of("/");
  private Provisioner provisioner = at(directory);

  @BeforeEach
  void place(@TempDir Path made) throws IOException {
    directory = made.toRealPath();
    provisioner = at(directory);
    provisioner.offer();
  }

  private Provisioner at(Path place) {
    return new Provisioner(api, "n1", place, new Mounting(new FakeLinux()),
        (_, _, reason, message) -> events.add(reason + ": " + message));
  }

  private List<ObjectNode> volumes() {
    return api.list(ResourceTypes.PERSISTENT_VOLUMES, Selection.ALL).items();
  }

  @Test
  void the_class_is_the_usual_one_unless_there_is_another() {
    provisioner.offer();
    var own = api.get(ResourceTypes.STORAGE_CLASSES, ObjectKey.of("local"));
    assertEquals("WaitForFirstConsumer", own.path("volumeBindingMode").asText());
    assertTrue(LocalVolume.isUsualClass(StorageClass.of(own)));
    api.without(ResourceTypes.STORAGE_CLASSES, "", "local").with(ResourceTypes.STORAGE_CLASSES,
        "{'metadata': {'name': 'x', 'annotations': {'storageclass.kubernetes.io/is-default-class': 'true'}}}");
    provisioner.offer();
    assertFalse(LocalVolume.isUsualClass(StorageClass.of(api.get(ResourceTypes.STORAGE_CLASSES,
        ObjectKey.of("local")))));
  }

  @Test
  void a_claim_gets_a_directory_of_the_node_where_its_pod_goes() throws IOException {
    var claim = FakeApi.json(CLAIM.formatted("n1", "Filesystem"));
    provisioner.make(PersistentVolumeClaim.of(claim));
    provisioner.make(PersistentVolumeClaim.of(claim));
    assertEquals(0777, Permissions.of(directory.resolve("pvc-c1")));
    assertEquals(List.of("ProvisioningSucceeded: Successfully provisioned volume pvc-c1"), events);
    assertEquals(FakeApi.json("""
        {'metadata': {'name': 'pvc-c1', 'annotations': {'pv.kubernetes.io/provisioned-by': 'local.keelson.dev'}},
         'spec': {'storageClassName': 'local', 'persistentVolumeReclaimPolicy': 'Delete', 'volumeMode': 'Filesystem',
          'accessModes': ['ReadWriteOnce'], 'capacity': {'storage': '1Gi'}, 'local': {'path': '%s/pvc-c1'},
          'nodeAffinity': {'required': {'nodeSelectorTerms': [{'matchExpressions': [
            {'key': 'kubernetes.io/hostname', 'operator': 'In', 'values': ['n1']}]}]}},
          'claimRef': {'apiVersion': 'v1', 'kind': 'PersistentVolumeClaim', 'namespace': 'ns', 'name': 'data-db-0',
            'uid': 'c1'}}}""".formatted(directory)), volumes().getFirst());
  }

  @Test
  void claims_of_other_nodes_and_devices_get_nothing() throws IOException {
    provisioner.make(PersistentVolumeClaim.of(FakeApi.json(CLAIM.formatted("n2", "Filesystem"))));
    assertEquals(List.of(), events);
    provisioner.make(PersistentVolumeClaim.of(FakeApi.json(CLAIM.formatted("n1", "Block"))));
    assertEquals(List.of("ProvisioningFailed: volumes of the class local are directories, not block devices"), events);
    assertEquals(List.of(), volumes());
  }

  @Test
  void what_its_claim_has_left_is_deleted_with_its_data() throws IOException {
    provisioner.make(PersistentVolumeClaim.of(FakeApi.json(CLAIM.formatted("n1", "Filesystem"))));
    var data = directory.resolve("pvc-c1/data");
    Files.writeString(data, "x");
    var volume = volumes().getFirst();
    provisioner.delete(PersistentVolume.of(volume));
    assertTrue(Files.exists(data));
    volume.putObject("status").put("phase", "Released");
    volume.withObjectProperty("spec").put("persistentVolumeReclaimPolicy", "Retain");
    provisioner.delete(PersistentVolume.of(volume));
    assertTrue(Files.exists(data));
    volume.withObjectProperty("spec").put("persistentVolumeReclaimPolicy", "Delete");
    provisioner.delete(PersistentVolume.of(volume));
    provisioner.delete(PersistentVolume.of(volume));
    assertEquals(List.of(), volumes());
    assertFalse(Files.exists(data.getParent()));
  }

  private void assertNothingWasMade() throws IOException {
    assertEquals(List.of(), volumes());
    assertFalse(Files.exists(directory.resolve("pvc-c1")));
  }

  @Test
  void the_class_decides_who_provisions_and_not_the_claims_annotations() throws IOException {
    api.with(ResourceTypes.STORAGE_CLASSES,
        "{'metadata': {'name': 'manual'}, 'provisioner': 'kubernetes.io/no-provisioner', 'reclaimPolicy': 'Retain'}");
    var claim = FakeApi.json(CLAIM.formatted("n1", "Filesystem"));
    claim.withObject("/spec").put("storageClassName", "absent");
    assertThrows(Refusal.class, () -> provisioner.make(PersistentVolumeClaim.of(claim)));
    claim.withObject("/spec").put("storageClassName", "");
    provisioner.make(PersistentVolumeClaim.of(claim));
    claim.withObject("/spec").put("storageClassName", "manual");
    provisioner.make(PersistentVolumeClaim.of(claim));
    claim.withObject("/spec").put("storageClassName", "local");
    claim.withObject("/metadata/annotations").put("volume.beta.kubernetes.io/storage-class", "manual");
    provisioner.make(PersistentVolumeClaim.of(claim));
    var other = "ProvisioningFailed: storage class \"manual\" has the provisioner kubernetes.io/no-provisioner,"
        + " not local.keelson.dev";
    assertEquals(List.of("ProvisioningFailed: the claim has no storage class", other, other), events);
    assertNothingWasMade();
  }

  @Test
  void a_claim_with_an_attributes_class_is_refused() throws IOException {
    var claim = FakeApi.json(CLAIM.formatted("n1", "Filesystem"));
    claim.withObject("/spec").put("volumeAttributesClassName", "gold");
    provisioner.make(PersistentVolumeClaim.of(claim));
    assertTrue(events.getFirst().endsWith("without volumeAttributesClassName"), events::toString);
    assertNothingWasMade();
  }

  @ParameterizedTest
  @CsvSource({"selector, selector", "dataSource, dataSource", "dataSourceRef, dataSource"})
  void a_claim_that_an_empty_directory_cannot_satisfy_is_refused(String field, String named) throws IOException {
    var claim = FakeApi.json(CLAIM.formatted("n1", "Filesystem"));
    claim.withObject("/spec").putObject(field).put("name", "x");
    provisioner.make(PersistentVolumeClaim.of(claim));
    assertTrue(events.getFirst().startsWith("ProvisioningFailed") && events.getFirst().endsWith(named),
        events::toString);
    assertNothingWasMade();
  }
}
