package dev.keelson.agent.volume;

import static dev.keelson.agent.volume.VolumeFixture.pod;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.linux.FileTree;
import dev.keelson.agent.linux.OddTrees;
import dev.keelson.agent.linux.OpenDirectory;
import dev.keelson.agent.linux.Removal;
import dev.keelson.agent.metrics.Page;
import dev.keelson.agent.volume.files.Permissions;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.PersistentVolume;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.volume.data.Transfer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ClaimVolumeTest {
  private VolumeFixture stage;

  @BeforeEach
  void open(@TempDir Path directory) throws IOException {
    stage = new VolumeFixture(directory);
  }

  @Test
  void a_claim_shows_its_volume_and_leaves_the_data() throws Exception {
    claim("{'local': {'path': '" + stage.elsewhere + "'}, 'claimRef': {'uid': 'c1'}}");
    Files.writeString(stage.elsewhere.resolve("data"), "x");
    var pod = pod("{'name': 'v', 'persistentVolumeClaim': {'claimName': 'c', 'readOnly': true}}");
    assertEquals(stage.elsewhere, stage.place(pod));
    assertTrue(stage.mounted(pod).readOnly());
    stage.volumes.remove("u1");
    assertFalse(Files.exists(stage.pods.resolve("u1"), LinkOption.NOFOLLOW_LINKS));
    assertArrayEquals(new byte[] {'x'}, Files.readAllBytes(stage.elsewhere.resolve("data")));
  }

  @Test
  void a_claim_reports_its_own_files_and_the_size_of_its_file_system_while_it_is_mounted() throws Exception {
    var metrics = new VolumeMetrics(stage.volumes, () -> stage.now, Runnable::run);
    var pods = List.of(pod("{'name': 'v', 'persistentVolumeClaim': {'claimName': 'c'}}"));
    var labels = "{namespace='ns',persistentvolumeclaim='c'}";
    var plugin = "'kubernetes.io/local-volume'";
    var total = "volume_manager_total_volumes{plugin_name=" + plugin + ",state='%s_state_of_world'}";
    stage.refusal(pods.getFirst());
    var page = Page.of(metrics.read(Pod.TYPE.views(pods)));
    assertEquals(1, page.value(total.formatted("desired")));
    assertEquals(0, page.value(total.formatted("actual")));
    assertEquals(1,
        page.value("storage_operation_errors_total{operation_name='volume_mount',volume_plugin=" + plugin + "}"));

    claim("{'local': {'path': '" + stage.elsewhere + "'}, 'claimRef': {'uid': 'c1'}}");
    stage.place(pods.getFirst());
    page = Page.of(metrics.read(Pod.TYPE.views(pods)));
    assertEquals(1, page.value(total.formatted("actual")));
    assertEquals((double) stage.linux.space(stage.elsewhere).bytes(),
        page.value("kubelet_volume_stats_capacity_bytes" + labels));

    Files.writeString(stage.elsewhere.resolve("data"), "x");
    assertEquals(1, Page.of(metrics.read(Pod.TYPE.views(pods))).value("kubelet_volume_stats_inodes_used" + labels));
    stage.now = stage.now.plusSeconds(60);
    assertEquals(2, Page.of(metrics.read(Pod.TYPE.views(pods))).value("kubelet_volume_stats_inodes_used" + labels));

    stage.volumes.remove("u1");
    assertFalse(Page.of(metrics.read(Pod.TYPE.views(pods))).text().contains("kubelet_volume_stats"));
  }

  private void claim(String volume) {
    stage.api.with(ResourceTypes.PERSISTENT_VOLUME_CLAIMS, "{'metadata': {'name': 'c', 'namespace': 'ns', 'uid': 'c1'},"
        + " 'spec': {'volumeName': 'pv'}, 'status': {'phase': 'Bound'}}");
    stage.api.with(ResourceTypes.PERSISTENT_VOLUMES, "{'metadata': {'name': 'pv'}, 'spec': " + volume + "}");
  }

  @Test
  void a_local_block_volume_must_be_a_block_device() {
    claim("{'volumeMode': 'Block', 'local': {'path': '/dev/null'}, 'claimRef': {'uid': 'c1'}}");
    var pod = pod("{'name': 'v', 'persistentVolumeClaim': {'claimName': 'c'}}");
    pod.withObject("/spec").putArray("containers").addObject().putArray("volumeDevices").addObject().put("name", "v");
    assertTrue(stage.refusal(pod).endsWith("/dev/null is not a block device"));
  }

  @Test
  void somebody_elses_volume_is_not_shown() {
    claim("{'local': {'path': '/'}, 'claimRef': {'uid': 'other'}}");
    var refusal = stage.refusal(pod("{'name': 'v', 'persistentVolumeClaim': {'claimName': 'c'}}"));
    assertTrue(refusal.endsWith("persistentvolume \"pv\" is bound to a claim other than \"c\""), refusal);
  }

  @ParameterizedTest
  @CsvSource({"OnRootMismatch, 2770, rw-------", "OnRootMismatch, 770, rw-rw----", "Always, 2770, rw-rw----"})
  void files_stay_as_they_are_if_the_top_fits_and_the_pod_says_so(String policy, String top, String expected)
      throws Exception {
    claim("{'local': {'path': '" + stage.elsewhere + "'}, 'claimRef': {'uid': 'c1'}}");
    var file = Files.createFile(stage.elsewhere.resolve("data"));
    Permissions.set(file, 0600);
    Permissions.set(stage.elsewhere, Integer.parseInt(top, 8));
    var pod = pod("{'name': 'v', 'persistentVolumeClaim': {'claimName': 'c'}}");
    pod.withObject("/spec/securityContext").put("fsGroupChangePolicy", policy)
        .put("fsGroup", (int) Files.getAttribute(stage.elsewhere, "unix:gid"));
    stage.place(pod);
    assertEquals(expected, VolumeFixture.mode(file));
    assertEquals(02770, Permissions.of(stage.elsewhere));
  }

  private ObjectNode user(String uid, int group, boolean readOnly) {
    claim("{'local': {'path': '" + stage.elsewhere + "'}, 'claimRef': {'uid': 'c1'}}");
    var pod = pod("{'name': 'v', 'persistentVolumeClaim': {'claimName': 'c', 'readOnly': " + readOnly + "}}");
    pod.withObject("/metadata").put("uid", uid);
    pod.withObject("/spec/securityContext").put("fsGroup", group);
    return pod;
  }

  private int ownGroup() throws IOException {
    return (int) Files.getAttribute(stage.pods, "unix:gid");
  }

  @Test
  void a_read_only_claim_is_not_given_to_the_group() throws Exception {
    var file = Permissions.set(Files.createFile(stage.elsewhere.resolve("key")), 0600);
    stage.place(user("u1", ownGroup(), true));
    assertEquals(0600, Permissions.of(file));
  }

  @Test
  void a_claim_that_another_pod_uses_is_not_given_to_the_group() throws Exception {
    int group = ownGroup();
    stage.place(user("u1", group, false));
    var file = Permissions.set(Files.createFile(stage.elsewhere.resolve("key")), 0600);
    stage.place(user("u2", group + 1, false));
    stage.place(user("u3", group, false));
    assertEquals(0600, Permissions.of(file));
    assertEquals(List.of("AlreadyMountedVolume: The requested fsGroup is " + (group + 1)
        + ", but the volume pv has GID " + group + ". The volume may not be shareable."), stage.events);
    List.of("u1", "u2", "u3").forEach(stage.volumes::remove);
    stage.place(user("u4", group, false));
    assertEquals(0660, Permissions.of(file));
  }

  @Test
  void the_group_gets_files_of_any_name_and_depth_and_nothing_behind_links() throws Exception {
    var odd = Permissions.set(Files.createFile(OddTrees.named(stage.elsewhere, "caf%E9")), 0600);
    var outside = Permissions.set(Files.createFile(stage.elsewhere.resolveSibling("outside")), 0600);
    Files.createSymbolicLink(stage.elsewhere.resolve("link"), outside);
    var deep = Files.createDirectory(stage.elsewhere.resolve("deep"));
    OddTrees.bury(deep, 700);
    try (var top = OpenDirectory.open(deep)) {
      stage.place(user("u1", ownGroup(), false));
      FileTree.walk(top, (_, _, file) -> assertEquals(0660, file.permissions() & 0660));
    } finally {
      Removal.deleteTree(deep);
    }
    assertEquals(0660, Permissions.of(odd));
    assertEquals(0600, Permissions.of(outside));
  }

  @Test
  void a_volume_of_another_node_is_not_shown() throws Exception {
    var volume = "{'local': {'path': '" + stage.elsewhere + "'}, 'claimRef': {'uid': 'c1'}, 'nodeAffinity':"
        + " {'required': {'nodeSelectorTerms': [{'matchExpressions': [{'key': 'k', 'operator': 'In',"
        + " 'values': ['%s']}]}]}}}";
    stage.api.with(ResourceTypes.NODES, "{'metadata': {'name': 'n1', 'labels': {'k': 'here'}}}");
    var pod = pod("{'name': 'v', 'persistentVolumeClaim': {'claimName': 'c'}}");
    claim(volume.formatted("there"));
    var refusal = stage.refusal(pod);
    assertTrue(refusal.endsWith("the node affinity of persistentvolume \"pv\" does not match node \"n1\""), refusal);
    claim(volume.formatted("here"));
    assertEquals(stage.elsewhere, stage.place(pod));
  }

  @Test
  void an_ephemeral_volume_takes_only_the_claim_of_its_own_pod() throws Exception {
    claim("{'local': {'path': '" + stage.elsewhere + "'}, 'claimRef': {'uid': 'c1'}}");
    var claim = "{'metadata': {'name': 'p-v', 'namespace': 'ns', 'uid': 'c1', 'ownerReferences': [{'uid': '%s',"
        + " 'controller': true}]}, 'spec': {'volumeName': 'pv'}, 'status': {'phase': 'Bound'}}";
    var pod = pod("{'name': 'v', 'ephemeral': {}}");
    stage.api.with(ResourceTypes.PERSISTENT_VOLUME_CLAIMS, claim.formatted("earlier"));
    var refusal = stage.refusal(pod);
    assertTrue(refusal.endsWith("PVC ns/p-v was not created for pod ns/p (pod is not owner)"), refusal);
    stage.api.with(ResourceTypes.PERSISTENT_VOLUME_CLAIMS, claim.formatted("u1"));
    assertEquals(stage.elsewhere, stage.place(pod));
  }

  @Test
  void a_pod_waits_while_its_volume_is_held_or_its_data_is_missing() throws Exception {
    var home = Files.createDirectory(stage.volumes.homes().home("pv"));
    var spec = "{'local': {'path': '" + home + "'}, 'claimRef': {'uid': 'c1'}}";
    var pod = pod("{'name': 'v', 'persistentVolumeClaim': {'claimName': 'c'}}");
    claim(spec);
    var move = Transfer.begin("t", new Transfer.Move(), "n1", "n2", "").inPhase(Transfer.Phase.STOPPING);
    stage.api.with(ResourceTypes.PERSISTENT_VOLUMES,
        move.annotate(stage.api.get(PersistentVolume.TYPE, ObjectKey.of("pv"))).json().toString());
    assertTrue(stage.refusal(pod).endsWith("is being moved or restored"));
    claim(spec);
    assertEquals(home, stage.place(pod));
    assertEquals(1, stage.volumes.homes().gate().awaitUsers("pv", () -> List.of(Pod.of(pod))).size());
    Files.delete(home);
    assertTrue(stage.refusal(pod).contains(home + " does not exist"));
  }
}
