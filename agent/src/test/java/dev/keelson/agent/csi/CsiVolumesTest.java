package dev.keelson.agent.csi;

import static dev.keelson.agent.csi.CsiFixture.ATTACHMENT;
import static dev.keelson.agent.csi.CsiFixture.CLAIM;
import static dev.keelson.agent.csi.CsiFixture.pod;
import static dev.keelson.agent.pod.environment.FakeApi.json;
import static dev.keelson.orchestrator.client.ResourceTypes.CSI_DRIVERS;
import static dev.keelson.orchestrator.client.ResourceTypes.CSI_NODES;
import static dev.keelson.orchestrator.client.ResourceTypes.NODES;
import static dev.keelson.orchestrator.client.ResourceTypes.PERSISTENT_VOLUME_CLAIMS;
import static dev.keelson.orchestrator.client.ResourceTypes.SECRETS;
import static dev.keelson.orchestrator.client.ResourceTypes.VOLUME_ATTACHMENTS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.agent.csi.proto.NodeExpandVolumeRequest;
import dev.keelson.agent.csi.proto.NodePublishVolumeRequest;
import dev.keelson.agent.csi.proto.NodeServiceCapability.RPC;
import dev.keelson.agent.csi.proto.NodeStageVolumeRequest;
import dev.keelson.agent.csi.proto.VolumeCapability.AccessMode.Mode;
import dev.keelson.agent.metrics.Page;
import dev.keelson.agent.plugin.Plugin;
import dev.keelson.agent.volume.BlockDevice;
import dev.keelson.agent.volume.VolumeFailure;
import dev.keelson.agent.volume.VolumeMetrics;
import dev.keelson.agent.volume.files.Permissions;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.Pod;
import io.grpc.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What drivers are asked for. */
@Timeout(60)
final class CsiVolumesTest {
  private static final String TOKENS = "csi.storage.k8s.io/serviceAccount.tokens";
  private static final String H1_SHA = "33112ee14ee469c3eb52fe90322ec81dd404a0093d565a6d71ce77cbc8124e3b";

  private CsiFixture node;
  private FakeDriver driver;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    node = new CsiFixture(directory);
    driver = node.driver;
    node.api.put(SECRETS, "s", "{'data': {'key': 'dmFsdWU='}}");
  }

  @AfterEach
  void stop() {
    node.close();
  }

  @Test
  void a_volume_is_staged_once_and_published_for_each_pod() throws Exception {
    node.api.put(VOLUME_ATTACHMENTS, ATTACHMENT, "{'status': {'attachmentMetadata': {'lun': '3'}}}");
    node.volume("{'mountOptions': ['noatime'], 'csi': {'fsType': 'xfs', 'volumeAttributes': {'a': 'b'},"
        + " 'nodeStageSecretRef': {'name': 's', 'namespace': 'other'}}}");
    var pod = pod("u1", CLAIM);
    node.volumes.prepare(Pod.of(pod));
    var stage = driver.next(NodeStageVolumeRequest.class);
    assertEquals(node.root + "/plugins/kubernetes.io/csi/disk.example.com/" + H1_SHA + "/globalmount",
        stage.getStagingTargetPath());
    assertTrue(Files.isDirectory(Path.of(stage.getStagingTargetPath())));
    assertEquals(List.of(Map.of("lun", "3"), Map.of("a", "b"), Map.of("key", "value")),
        List.of(stage.getPublishContextMap(), stage.getVolumeContextMap(), stage.getSecretsMap()));
    assertEquals(List.of("noatime"), stage.getVolumeCapability().getMount().getMountFlagsList());
    assertEquals("xfs", stage.getVolumeCapability().getMount().getFsType());
    assertEquals(NodePublishVolumeRequest.newBuilder().setVolumeId("h1").putPublishContext("lun", "3")
        .setStagingTargetPath(stage.getStagingTargetPath()).setTargetPath(node.target("u1").toString())
        .setVolumeCapability(stage.getVolumeCapability()).putVolumeContext("a", "b").build(),
        driver.next(NodePublishVolumeRequest.class));
    assertEquals(node.target("u1").toString(),
        node.volumes.mounts(Pod.of(pod), Container.of(pod.at("/spec/containers/0")), Map.of()).getFirst().hostPath());

    node.volumes.prepare(Pod.of(pod("u2", "'persistentVolumeClaim': {'claimName': 'c', 'readOnly': true}")));
    assertTrue(driver.next(NodePublishVolumeRequest.class).getReadonly());
    node.volumes.prepare(Pod.of(pod));
    node.volumes.unpublish("u1");
    assertTrue(node.isInUse());
    node.volumes.unpublish("u2");
    node.awaitUnused();
    assertEquals(List.of("NodeUnpublishVolume", "NodeUnpublishVolume", "NodeUnstageVolume"), driver.called());
    assertEquals(List.of(), node.files());
    node.volumes.remove("u1");
    assertFalse(Files.exists(node.root.resolve("pods/u1")));
  }

  @Test
  void nothing_is_mounted_before_it_is_in_use_and_attached() throws Exception {
    node.api.put(VOLUME_ATTACHMENTS, ATTACHMENT, "{'status': {'attached': false, 'attachError': {'message': 'busy'}}}");
    var prepared = node.prepareInBackground(pod("u1", CLAIM));
    assertEquals("FailedMount: MountVolume.WaitForAttach failed for volume \"pv\" : busy", node.events.take());
    assertTrue(node.isInUse());
    node.api.put(NODES, "n1", "{'status': {'volumesAttached': []}}");
    node.api.put(VOLUME_ATTACHMENTS, ATTACHMENT, "{'status': {'attached': true}}");
    node.api.awaitReads(VOLUME_ATTACHMENTS, 2);
    assertEquals(List.of(), driver.called());
    node.api.put(NODES, "n1", CsiFixture.LISTED);
    prepared.get();
  }

  @Test
  void a_pod_beyond_the_attach_limit_is_rejected_and_the_limit_is_updated() {
    node.settings("{'nodeAllocatableUpdatePeriodSeconds': 600}");
    node.api.put(VOLUME_ATTACHMENTS, ATTACHMENT, "{'status': {'attached': false, 'attachError': {'errorCode': 8}}}");
    driver.info = driver.info.toBuilder().setMaxVolumesPerNode(1).build();
    assertEquals("VolumeAttachmentLimitExceeded",
        assertThrows(VolumeFailure.class, () -> node.volumes.prepare(Pod.of(pod("u1", CLAIM)))).reason());
    assertEquals(1, node.api.read(CSI_NODES, "n1").at("/spec/drivers/0/allocatable/count").asInt());
  }

  @ParameterizedTest
  @CsvSource({"ReadWriteOnce, false, SINGLE_NODE_WRITER", "ReadWriteOnce, true, SINGLE_NODE_MULTI_WRITER",
      "ReadWriteOncePod, false, SINGLE_NODE_WRITER", "ReadWriteOncePod, true, SINGLE_NODE_SINGLE_WRITER",
      "ReadOnlyMany, true, MULTI_NODE_READER_ONLY", "ReadWriteMany, true, MULTI_NODE_MULTI_WRITER"})
  void a_driver_that_neither_attaches_nor_stages_gets_the_access_mode(String mode, boolean precise, Mode expected)
      throws Exception {
    node.settings("{'attachRequired': false}");
    node.volume("{'accessModes': ['" + mode + "']}");
    driver.capabilities.clear();
    driver.capabilities.add(precise ? RPC.Type.SINGLE_NODE_MULTI_WRITER : RPC.Type.UNKNOWN);
    node.volumes.prepare(Pod.of(pod("u1", CLAIM)));
    var publish = driver.next(NodePublishVolumeRequest.class);
    assertEquals(expected, publish.getVolumeCapability().getAccessMode().getMode());
    assertEquals("", publish.getStagingTargetPath());
    assertFalse(node.isInUse());
  }

  @Test
  void a_volume_for_one_pod_waits_until_the_other_has_left() throws Exception {
    node.volume("{'accessModes': ['ReadWriteOncePod']}");
    node.volumes.prepare(Pod.of(pod("u1", CLAIM)));
    var second = node.prepareInBackground(pod("u2", CLAIM));
    assertTrue(node.events.take().endsWith("is already in use by another pod"));
    node.volumes.unpublish("u1");
    second.get();
  }

  @Test
  void an_inline_volume_is_only_published_and_again_with_each_update() throws Exception {
    var pod = pod("u1", "'csi': {'driver': 'disk.example.com', 'nodePublishSecretRef': {'name': 's'}}");
    var prepared = node.prepareInBackground(pod);
    assertEquals("FailedMount: MountVolume.SetUp failed for volume \"v\" : volume mode \"Ephemeral\" not supported by"
        + " driver disk.example.com (no CSIDriver object)", node.events.take());
    node.settings("{'volumeLifecycleModes': ['Ephemeral'], 'podInfoOnMount': true, 'requiresRepublish': true,"
        + " 'tokenRequests': [{'audience': 'vault'}]}");
    prepared.get();
    var tokens = json("{'vault': {'token': 'for-vault', 'expirationTimestamp': '2200-01-01T00:00:00Z'}}").toString();
    var publish = driver.next(NodePublishVolumeRequest.class);
    assertEquals("csi-3df5ffc60026e8207ea59c1564beebc5d9845fde03ed041b10fa368ddd17875f", publish.getVolumeId());
    assertEquals(Map.of("csi.storage.k8s.io/pod.name", "p", "csi.storage.k8s.io/pod.namespace", "ns",
        "csi.storage.k8s.io/pod.uid", "u1", "csi.storage.k8s.io/serviceAccount.name", "robot",
        "csi.storage.k8s.io/ephemeral", "true", TOKENS, tokens), publish.getVolumeContextMap());

    node.settings("{'serviceAccountTokenInSecrets': true}");
    node.update(pod);
    publish = driver.next(NodePublishVolumeRequest.class);
    assertEquals(Map.of("key", "value", TOKENS, tokens), publish.getSecretsMap());
    assertFalse(publish.containsVolumeContext(TOKENS));
  }

  @Test
  void an_azure_file_share_goes_to_its_driver() throws Exception {
    var socket = driver.plugin.socket();
    node.api.put(CSI_DRIVERS, "file.csi.azure.com",
        "{'spec': {'attachRequired': false}}");
    node.volumes.drivers().register(new Plugin(socket, "file.csi.azure.com", socket, List.of("1.0.0")));
    node.volumes.prepare(Pod.of(pod("u1", "'azureFile': {'secretName': 's', 'shareName': 'share'}")));
    var stage = driver.next(NodeStageVolumeRequest.class);
    assertEquals("#s#share#v#ns", stage.getVolumeId());
    assertEquals(Map.of("key", "value"), stage.getSecretsMap());
  }

  @ParameterizedTest
  @CsvSource({"ReadWriteOnceWithFSType, ext4, false, true", "ReadWriteOnceWithFSType, '', false, false",
      "File, '', false, true", "None, ext4, false, false", "File, ext4, true, false"})
  void the_group_is_applied_by_the_node_or_by_the_driver(String policy, String type, boolean byDriver, boolean changed)
      throws Exception {
    node.settings("{'fsGroupPolicy': '" + policy + "'}");
    node.volume("{'csi': {'fsType': '" + type + "'}}");
    driver.capabilities.add(byDriver ? RPC.Type.VOLUME_MOUNT_GROUP : RPC.Type.UNKNOWN);
    int group = (int) Files.getAttribute(node.root, "unix:gid");
    var pod = pod("u1", CLAIM);
    pod.withObject("/spec/securityContext").put("fsGroup", group);
    node.volumes.prepare(Pod.of(pod));
    assertEquals(changed, (Permissions.of(node.target("u1")) & 02000) != 0);
    assertEquals(byDriver ? Integer.toString(group) : "",
        driver.next(NodeStageVolumeRequest.class).getVolumeCapability().getMount().getVolumeMountGroup());
  }

  @Test
  void a_block_volume_is_a_device_and_is_released_by_the_next_agent() throws Exception {
    node.volume("{'volumeMode': 'Block'}");
    var pod = pod("u1", CLAIM);
    assertTrue(assertThrows(VolumeFailure.class, () -> node.volumes.prepare(Pod.of(pod))).text()
        .endsWith("volume v has volumeMode Block, but is specified in volumeMounts"));
    var container = json("{'name': 'c', 'volumeDevices': [{'name': 'v', 'devicePath': '/dev/v'}]}");
    pod.withObject("/spec").putArray("containers").add(container);
    node.volumes.prepare(Pod.of(pod));
    var devices = node.root + "/plugins/kubernetes.io/csi/volumeDevices/";
    assertEquals(devices + "staging/pv", driver.next(NodeStageVolumeRequest.class).getStagingTargetPath());
    assertTrue(driver.next(NodePublishVolumeRequest.class).getVolumeCapability().hasBlock());
    assertEquals(List.of(new BlockDevice("/dev/v", devices + "publish/pv/u1", false)),
        node.volumes.devices(Pod.of(pod), Container.of(container)));

    node.restart();
    node.register();
    node.volumes.unpublish("u1");
    node.awaitUnused();
    assertEquals(List.of("NodeUnpublishVolume", "NodeUnstageVolume"), driver.called());
    assertEquals(List.of(), node.files());
  }

  private void resize() {
    node.volume("{'capacity': {'storage': '2Gi'}}");
    node.api.put(PERSISTENT_VOLUME_CLAIMS, "c", "{'status': {'allocatedResourceStatuses': {'storage':"
        + " 'NodeResizePending'}, 'conditions': [{'type': 'FileSystemResizePending'}, {'type': 'Other'}]}}");
  }

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void a_volume_is_expanded_while_in_use_or_when_it_is_mounted(boolean online) throws Exception {
    var pod = pod("u1", CLAIM);
    if (online) {
      node.volumes.prepare(Pod.of(pod));
    }
    resize();
    node.update(pod);
    node.volumes.prepare(Pod.of(pod));
    driver.next(NodeStageVolumeRequest.class);
    driver.next(NodePublishVolumeRequest.class);
    var expand = driver.next(NodeExpandVolumeRequest.class);
    assertEquals(2L << 30, expand.getCapacityRange().getRequiredBytes());
    assertEquals(node.target("u1").toString(), expand.getVolumePath());
    assertEquals("FileSystemResizeSuccessful: MountVolume.NodeExpandVolume succeeded for volume \"pv\" n1",
        node.events.take());
    assertEquals(json("{'phase': 'Bound', 'capacity': {'storage': '2Gi'}, 'allocatedResourceStatuses': {},"
        + " 'conditions': [{'type': 'Other'}]}"), node.api.read(PERSISTENT_VOLUME_CLAIMS, "c").path("status"));
  }

  @ParameterizedTest
  @CsvSource({"OUT_OF_RANGE, NodeResizeInfeasible", "FAILED_PRECONDITION, NodeResizeInProgress"})
  void an_expansion_that_cannot_succeed_is_recorded_and_the_pod_starts(Status.Code code, String state)
      throws Exception {
    resize();
    driver.faults.put("NodeExpandVolume", code.toStatus());
    node.volumes.prepare(Pod.of(pod("u1", CLAIM)));
    var status = node.api.read(PERSISTENT_VOLUME_CLAIMS, "c").path("status");
    assertEquals(List.of("1Gi", state, "NodeResizeError"), List.of(status.at("/capacity/storage").asText(),
        status.at("/allocatedResourceStatuses/storage").asText(), status.at("/conditions/2/type").asText()));
  }

  @Test
  void the_metrics_have_the_drivers_statistics_and_calls() throws Exception {
    var pods = List.of(pod("u1", CLAIM));
    node.volumes.prepare(Pod.of(pods.getFirst()));
    while (node.volumes.measured(Pod.TYPE.views(pods)).isEmpty()) {
      assertFalse(Thread.interrupted(), "no statistics arrived"); // A scrape does not wait for a slow driver.
    }
    var page = Page.of(new VolumeMetrics(node.volumes, InstantSource.system(), Runnable::run)
        .read(Pod.TYPE.views(pods)));
    assertEquals(60, page.value("kubelet_volume_stats_available_bytes{namespace='ns',persistentvolumeclaim='c'}"));
    assertEquals(30, page.value("kubelet_volume_stats_used_bytes{namespace='ns',persistentvolumeclaim='c'}"));
    assertEquals(1, page.value("volume_manager_total_volumes{plugin_name='kubernetes.io/csi:disk.example.com',"
        + "state='actual_state_of_world'}"));
    assertEquals(1, page.value("csi_operations_seconds_count{driver_name='disk.example.com',grpc_status_code='OK',"
        + "method_name='/csi.v1.Node/NodeGetVolumeStats',migrated='false'}"));
  }
}
