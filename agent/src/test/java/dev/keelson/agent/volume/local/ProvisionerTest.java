package dev.keelson.agent.volume.local;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.linux.FakeLinux;
import dev.keelson.agent.pod.environment.FakeApi;
import dev.keelson.agent.volume.files.Permissions;
import dev.keelson.agent.volume.home.VolumeHomes;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.PersistentVolumeClaim;
import dev.keelson.orchestrator.types.storage.v1.StorageClass;
import dev.keelson.orchestrator.volume.VolumeAnnotations;
import dev.keelson.orchestrator.volume.data.LocalStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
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
  private Path directory;
  private Provisioner provisioner;

  @BeforeEach
  void place(@TempDir Path made) throws IOException {
    directory = made.toRealPath();
    provisioner = at(directory);
    provisioner.ensureStorageClass();
  }

  private Provisioner at(Path place) {
    var homes = new VolumeHomes(place, place.resolve("pods"), new FakeLinux());
    return new Provisioner(api, api, "n1", homes, new CapacityPublisher(api, Optional::empty, homes),
        (_, _, reason, message) -> events.add(reason + ": " + message));
  }

  private List<ObjectNode> volumes() {
    return api.list(ResourceTypes.PERSISTENT_VOLUMES, Selection.ALL).items();
  }

  @Test
  void the_class_is_the_usual_one_unless_there_is_another() {
    provisioner.ensureStorageClass();
    var own = api.get(ResourceTypes.STORAGE_CLASSES, ObjectKey.of("local"));
    assertEquals("WaitForFirstConsumer", own.path("volumeBindingMode").asText());
    assertTrue(LocalVolume.isDefaultClass(StorageClass.of(own)));
    api.without(ResourceTypes.STORAGE_CLASSES, "", "local").with(ResourceTypes.STORAGE_CLASSES,
        "{'metadata': {'name': 'x', 'annotations': {'storageclass.kubernetes.io/is-default-class': 'true'}}}");
    provisioner.ensureStorageClass();
    assertFalse(LocalVolume.isDefaultClass(StorageClass.of(api.get(ResourceTypes.STORAGE_CLASSES,
        ObjectKey.of("local")))));
  }

  @Test
  void a_claim_gets_a_directory_of_the_node_where_its_pod_goes() throws Exception {
    var claim = FakeApi.json(CLAIM.formatted("n1", "Filesystem"));
    provisioner.provision(PersistentVolumeClaim.of(claim));
    provisioner.provision(PersistentVolumeClaim.of(claim));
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
  void claims_of_other_nodes_and_devices_get_nothing() throws Exception {
    provisioner.provision(PersistentVolumeClaim.of(FakeApi.json(CLAIM.formatted("n2", "Filesystem"))));
    assertEquals(List.of(), events);
    provisioner.provision(PersistentVolumeClaim.of(FakeApi.json(CLAIM.formatted("n1", "Block"))));
    assertEquals(List.of("ProvisioningFailed: volumes of the class local are directories, not block devices"), events);
    assertEquals(List.of(), volumes());
  }

  @Test
  void what_its_claim_has_left_is_deleted_with_its_data() throws Exception {
    provisioner.provision(PersistentVolumeClaim.of(FakeApi.json(CLAIM.formatted("n1", "Filesystem"))));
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
  void the_class_decides_who_provisions_and_not_the_claims_annotations() throws Exception {
    api.with(ResourceTypes.STORAGE_CLASSES,
        "{'metadata': {'name': 'manual'}, 'provisioner': 'kubernetes.io/no-provisioner', 'reclaimPolicy': 'Retain'}");
    var claim = FakeApi.json(CLAIM.formatted("n1", "Filesystem"));
    claim.withObject("/spec").put("storageClassName", "absent");
    assertThrows(Refusal.class, () -> provisioner.provision(PersistentVolumeClaim.of(claim)));
    claim.withObject("/spec").put("storageClassName", "");
    provisioner.provision(PersistentVolumeClaim.of(claim));
    claim.withObject("/spec").put("storageClassName", "manual");
    provisioner.provision(PersistentVolumeClaim.of(claim));
    claim.withObject("/spec").put("storageClassName", "local");
    claim.withObject("/metadata/annotations").put("volume.beta.kubernetes.io/storage-class", "manual");
    provisioner.provision(PersistentVolumeClaim.of(claim));
    var other = "ProvisioningFailed: storage class \"manual\" has the provisioner kubernetes.io/no-provisioner,"
        + " not local.keelson.dev";
    assertEquals(List.of("ProvisioningFailed: the claim has no storage class", other, other), events);
    assertNothingWasMade();
  }

  @Test
  void a_claim_with_an_attributes_class_is_refused() throws Exception {
    var claim = FakeApi.json(CLAIM.formatted("n1", "Filesystem"));
    claim.withObject("/spec").put("volumeAttributesClassName", "gold");
    provisioner.provision(PersistentVolumeClaim.of(claim));
    assertTrue(events.getFirst().endsWith("without volumeAttributesClassName"), events::toString);
    assertNothingWasMade();
  }

  @ParameterizedTest
  @CsvSource({"selector, selector", "dataSource, dataSource", "dataSourceRef, dataSource"})
  void a_claim_that_an_empty_directory_cannot_satisfy_is_refused(String field, String named) throws Exception {
    var claim = FakeApi.json(CLAIM.formatted("n1", "Filesystem"));
    claim.withObject("/spec").putObject(field).put("name", "x");
    provisioner.provision(PersistentVolumeClaim.of(claim));
    assertTrue(events.getFirst().startsWith("ProvisioningFailed") && events.getFirst().endsWith(named),
        events::toString);
    assertNothingWasMade();
  }

  @Test
  void an_existing_volume_never_gets_a_new_directory() throws Exception {
    api.with(ResourceTypes.PERSISTENT_VOLUMES, "{'metadata': {'name': 'pvc-c1'}}");
    provisioner.provision(PersistentVolumeClaim.of(FakeApi.json(CLAIM.formatted("n1", "Filesystem"))));
    assertFalse(Files.exists(directory.resolve("pvc-c1")));
  }

  @Test
  void a_sized_claim_needs_a_valid_parameter_and_room() throws Exception {
    var claim = PersistentVolumeClaim.of(FakeApi.json(CLAIM.formatted("n1", "Filesystem")));
    var sized = "{'metadata': {'name': 'local'}, 'provisioner': 'local.keelson.dev', 'parameters': {'enforceSize': ";
    api.with(ResourceTypes.STORAGE_CLASSES, sized + "'yes'}}");
    provisioner.provision(claim);
    assertTrue(events.getFirst().endsWith("use true or false"), events::toString);
    api.with(ResourceTypes.STORAGE_CLASSES, sized + "'true'}}");
    provisioner.homes().setReserve(all -> all);
    assertTrue(assertThrows(IOException.class, () -> provisioner.provision(claim)).toString()
        .contains("room for 0 MiB"));
    assertTrue(Files.exists(directory.resolve(".pending/pvc-c1")));
    assertNothingWasMade();
  }

  @ParameterizedTest
  @CsvSource({"1000000000 v2, 960000000, false", "1000000000 v2, 940000000, true", "1000000000 v2, 1060000000, true",
      "1000000000 v1, 1000000000, true", "'', 0, true", "x v2, 0, true", "0 v2, 4096, false"})
  void the_room_is_published_when_it_is_invalid_or_far_off(String annotation, long room, boolean expected) {
    var node = Node.of(FakeApi.json("{'status': {'nodeInfo': {'kubeletVersion': 'v2'}}}"));
    VolumeAnnotations.put(node, LocalStorage.FREE_SPACE, annotation);
    assertEquals(expected, CapacityPublisher.isOutdated(node, room));
  }

  @Test
  void an_allocation_is_freed_only_if_it_is_pending_empty_and_without_a_volume() throws Exception {
    provisioner.provision(PersistentVolumeClaim.of(FakeApi.json(CLAIM.formatted("n1", "Filesystem"))));
    var names = List.of("abandoned", "pvc-c1", "written", "retained");
    var pending = Files.createDirectory(directory.resolve(".pending"));
    for (var name : names) {
      Files.createDirectories(directory.resolve(name, "mnt/data"));
      Files.writeString(directory.resolve(name, "size"), "1");
      Files.createFile(pending.resolve(name));
    }
    Files.createFile(directory.resolve("written/mnt/data/file"));
    Files.delete(pending.resolve("retained"));
    provisioner.deleteAbandoned();
    assertEquals(List.of("abandoned"), names.stream().filter(name -> !Files.exists(directory.resolve(name))).toList());
    assertFalse(Files.exists(pending.resolve("pvc-c1")));
  }
}
