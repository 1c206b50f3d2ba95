package dev.keelson.agent.csi;

import static dev.keelson.agent.csi.CsiFixture.CLAIM;
import static dev.keelson.agent.csi.CsiFixture.pod;
import static dev.keelson.orchestrator.client.ResourceTypes.NODES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.csi.proto.NodePublishVolumeRequest;
import dev.keelson.agent.csi.proto.NodeStageVolumeRequest;
import dev.keelson.agent.csi.proto.NodeUnpublishVolumeRequest;
import dev.keelson.agent.csi.proto.NodeUnstageVolumeRequest;
import dev.keelson.agent.volume.VolumeFailure;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import io.grpc.Status;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Drivers that fail, hang or are missing, and agents that restart. */
@Timeout(60)
final class CsiFailuresTest {
  private final ObjectNode pod = pod("u1", CLAIM);
  private CsiFixture node;
  private FakeDriver driver;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    node = new CsiFixture(directory);
    driver = node.driver;
  }

  @AfterEach
  void stop() {
    node.close();
  }

  private void abandon(Future<Void> preparation) {
    node.volumes.cancelWait("u1");
    assertThrows(ExecutionException.class, preparation::get);
  }

  @ParameterizedTest
  @CsvSource({"NodeStageVolume, INTERNAL, MountDevice, ''",
      "NodeStageVolume, DEADLINE_EXCEEDED, MountDevice, NodeUnstageVolume",
      "NodePublishVolume, NOT_FOUND, SetUp, NodeUnstageVolume",
      "NodePublishVolume, ABORTED, SetUp, NodeUnpublishVolume NodeUnstageVolume"})
  void a_failed_call_is_undone_unless_its_error_is_final(String method, Status.Code code, String step, String undone)
      throws Exception {
    driver.faults.put(method, code.toStatus().withDescription("no"));
    var preparation = node.prepareInBackground(pod);
    var event = node.events.take();
    assertTrue(event.startsWith("FailedMount: MountVolume." + step + " failed for volume \"pv\" : rpc error"), event);
    abandon(preparation);
    node.volumes.unpublish("u1");
    node.awaitUnused();
    assertEquals(undone, String.join(" ", driver.called().stream().filter(call -> call.startsWith("NodeUn")).toList()));
    assertEquals(List.of(), node.files());
  }

  @Test
  void a_pod_that_waits_for_a_missing_driver_is_deleted_without_it() throws Exception {
    node.volumes.drivers().deregister(driver.plugin);
    var preparation = node.prepareInBackground(pod);
    assertTrue(node.events.take().contains("disk.example.com not found in the list of registered CSI drivers"));
    abandon(preparation);
    node.volumes.unpublish("u1");
    node.volumes.remove("u1");
    assertFalse(Files.exists(node.root.resolve("pods/u1")));
  }

  @Test
  void a_hanging_call_holds_up_only_its_volume() throws Exception {
    node.settings("{'volumeLifecycleModes': ['Persistent', 'Ephemeral']}");
    driver.hanging.add("NodeStageVolume");
    var preparation = node.prepareInBackground(pod);
    driver.next(NodeStageVolumeRequest.class);
    node.volumes.renewTokens();
    node.volumes.prepare(Pod.of(pod("u2", "'csi': {'driver': 'disk.example.com'}")));
    abandon(preparation);
    node.volumes.remove("u1");
    assertEquals(List.of("NodePublishVolume"), driver.called());
    assertTrue(node.isInUse());
  }

  @Test
  void a_volume_stays_in_use_until_it_is_unpublished_and_unstaged() throws Exception {
    node.volumes.prepare(Pod.of(pod));
    driver.faults.put("NodeUnpublishVolume", Status.INTERNAL.withDescription("busy"));
    assertEquals("UnmountVolume.TearDown failed for volume \"pv\" : rpc error: code = Internal desc = busy",
        assertThrows(VolumeFailure.class, () -> node.volumes.unpublish("u1")).text());
    assertTrue(Files.exists(node.target("u1")));
    assertFalse(driver.called().contains("NodeUnstageVolume"));

    driver.faults.put("NodeUnstageVolume", Status.INTERNAL);
    driver.faults.remove("NodeUnpublishVolume");
    node.register(); // ends the back-off
    while (!driver.calls.take().method().equals("NodeUnstageVolume")) {
      assertTrue(node.isInUse());
    }
    node.volumes.unpublish("u1");
    assertTrue(node.isInUse());
    driver.faults.clear();
    node.register();
    node.awaitUnused();
  }

  @ParameterizedTest
  @CsvSource({"true", "false"})
  void data_that_a_driver_has_left_is_never_deleted(boolean recorded) throws Exception {
    node.volumes.prepare(Pod.of(pod));
    var data = Files.writeString(node.target("u1").resolve("data"), "x");
    if (recorded) {
      assertTrue(assertThrows(VolumeFailure.class, () -> node.volumes.unpublish("u1")).text()
          .contains("may hold the driver's data"));
    } else {
      Files.writeString(node.target("u1").resolveSibling("vol_data.json"), "{");
      node.restart();
    }
    node.volumes.remove("u1");
    assertEquals("x", Files.readString(data));
  }

  @Test
  void a_restarted_agent_needs_no_api_to_restart_containers_and_to_unmount() throws Exception {
    node.volumes.prepare(Pod.of(pod));
    node.api.away = true;
    node.restart();
    assertEquals(node.target("u1").toString(),
        node.volumes.mounts(Pod.of(pod), Container.of(pod.at("/spec/containers/0")), Map.of()).getFirst().hostPath());
    node.volumes.removeOthers(List.of());
    node.register();
    assertEquals(node.target("u1").toString(), driver.next(NodeUnpublishVolumeRequest.class).getTargetPath());
    assertEquals("h1", driver.next(NodeUnstageVolumeRequest.class).getVolumeId());
    node.api.away = false;
    node.awaitUnused();
  }

  @Test
  void a_restarted_agent_reports_its_volumes_and_confirms_their_mounts_silently() throws Exception {
    node.volumes.prepare(Pod.of(pod));
    node.restart();
    node.api.put(NODES, "n1", "{'status': {'volumesInUse': ['stale']}}");
    node.volumes.drivers().nodeChanged(Optional.empty(), Optional.of(Node.of(node.api.read(NODES, "n1"))));
    node.api.await(NODES, "n1", _ -> node.isInUse());
    node.volumes.removeOthers(List.of("u1"));
    node.update(pod);
    node.register();
    driver.next(NodeStageVolumeRequest.class);
    driver.next(NodePublishVolumeRequest.class);
    assertEquals(List.of(), List.copyOf(node.events));
  }

  @Test
  void after_a_reboot_a_pod_waits_until_its_volume_is_mounted_again() throws Exception {
    node.volumes.prepare(Pod.of(pod));
    node.restart();
    var preparation = node.prepareInBackground(pod);
    node.events.take();
    assertFalse(preparation.isDone());
    node.register();
    preparation.get();
    assertEquals(List.of("NodeStageVolume", "NodePublishVolume"), driver.called());
  }

  @Test
  void a_volume_whose_agent_exited_while_it_was_staged_is_unstaged() throws Exception {
    driver.hanging.add("NodeStageVolume");
    var preparation = node.prepareInBackground(pod);
    driver.next(NodeStageVolumeRequest.class);
    abandon(preparation);
    node.restart();
    node.register();
    node.volumes.removeOthers(List.of());
    driver.next(NodeUnstageVolumeRequest.class);
    node.awaitUnused();
  }
}
