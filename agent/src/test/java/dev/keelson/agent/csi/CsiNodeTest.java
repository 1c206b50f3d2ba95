package dev.keelson.agent.csi;

import static dev.keelson.agent.pod.environment.FakeApi.json;
import static dev.keelson.orchestrator.client.ResourceTypes.CSI_DRIVERS;
import static dev.keelson.orchestrator.client.ResourceTypes.CSI_NODES;
import static dev.keelson.orchestrator.client.ResourceTypes.NODES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.agent.csi.proto.Topology;
import dev.keelson.agent.plugin.Plugin;
import dev.keelson.orchestrator.types.core.v1.Node;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(60)
final class CsiNodeTest {
  private static final String IDS = "csi.volume.kubernetes.io/nodeid";

  private final MemoryCluster api = new MemoryCluster();
  private volatile Duration ahead = Duration.ZERO;
  private final CsiDrivers drivers = new CsiDrivers(api, "n1", () -> Instant.now().plus(ahead), _ -> { });
  private FakeDriver driver;

  @BeforeEach
  void start(@TempDir Path directory) throws IOException {
    driver = new FakeDriver(directory.resolve("csi.sock"));
    driver.info = driver.info.toBuilder().setMaxVolumesPerNode(3)
        .setAccessibleTopology(Topology.newBuilder().putSegments("example.com/zone", "a")).build();
    api.put(NODES, "n1", "{}");
    drivers.start();
  }

  @AfterEach
  void stop() {
    drivers.close();
    driver.close();
  }

  private void nodeAppears() {
    drivers.nodeChanged(Optional.empty(), Optional.of(Node.of(api.read(NODES, "n1"))));
  }

  @Test
  void a_node_without_drivers_has_a_csi_node_that_it_owns() throws Exception {
    api.put(CSI_NODES, "n1", "{'metadata': {'ownerReferences': [{'uid': 'former'}]}}");
    nodeAppears();
    api.await(NODES, "n1",
        node -> Node.of(node).annotation("volumes.kubernetes.io/controller-managed-attach-detach").equals("true"));
    assertEquals(json("""
        {'name': 'n1', 'ownerReferences': [{'apiVersion': 'v1', 'kind': 'Node', 'name': 'n1', 'uid': 'n1-uid'}],
         'annotations': {
           'storage.alpha.kubernetes.io/migrated-plugins': 'kubernetes.io/azure-disk,kubernetes.io/azure-file'}}"""),
        api.read(CSI_NODES, "n1").path("metadata"));
  }

  @Test
  void a_driver_is_listed_until_its_last_instance_is_gone() throws Exception {
    var second = new Plugin(Path.of("/other.sock"), FakeDriver.NAME, driver.plugin.endpoint(), List.of("v1.2.0"));
    assertEquals(Optional.empty(), drivers.register(driver.plugin));
    assertEquals(json("{'name': 'disk.example.com', 'nodeID': 'id-1', 'topologyKeys': ['example.com/zone'],"
        + " 'allocatable': {'count': 3}}"), api.read(CSI_NODES, "n1").at("/spec/drivers/0"));
    assertEquals("{\"disk.example.com\":\"id-1\"}", Node.of(api.read(NODES, "n1")).annotation(IDS));
    assertEquals(Optional.empty(), drivers.register(second));
    drivers.deregister(driver.plugin);
    assertEquals(second, drivers.require(FakeDriver.NAME));

    drivers.deregister(second);
    var node = api.await(NODES, "n1", found -> Node.of(found).annotation(IDS).isEmpty());
    assertEquals(json("{'example.com/zone': 'a'}"), node.at("/metadata/labels"));
    assertEquals(0, api.read(CSI_NODES, "n1").at("/spec/drivers").size());
  }

  @Test
  void a_driver_of_an_earlier_agent_is_dropped_after_a_grace_period() throws Exception {
    api.put(CSI_NODES, "n1", "{'metadata': {'ownerReferences': [{'uid': 'n1-uid'}]},"
        + " 'spec': {'drivers': [{'name': 'gone', 'nodeID': 'x'}]}}");
    drivers.register(driver.plugin);
    assertEquals(2, api.read(CSI_NODES, "n1").at("/spec/drivers").size());
    ahead = Duration.ofMinutes(1);
    nodeAppears();
    api.await(CSI_NODES, "n1", found -> found.at("/spec/drivers").findValuesAsText("name")
        .equals(List.of(FakeDriver.NAME)));
  }

  @Test
  void a_driver_that_registers_without_the_api_is_usable_and_is_listed_later() throws Exception {
    api.away = true;
    assertEquals(Optional.empty(), drivers.register(driver.plugin));
    assertTrue(drivers.isRegistered(FakeDriver.NAME));
    api.away = false;
    api.await(CSI_NODES, "n1", found -> found.at("/spec/drivers").size() == 1);
  }

  @Test
  void the_attach_limit_is_updated_as_often_as_the_driver_asks() throws Exception {
    api.put(CSI_DRIVERS, FakeDriver.NAME, "{'spec': {'nodeAllocatableUpdatePeriodSeconds': 1}}");
    drivers.register(driver.plugin);
    driver.info = driver.info.toBuilder().setMaxVolumesPerNode(2).build();
    api.await(CSI_NODES, "n1", found -> found.at("/spec/drivers/0/allocatable/count").asInt() == 2);
  }

  @Test
  void an_unusable_driver_is_told_why() {
    var socket = driver.plugin.socket();
    assertEquals(Optional.of("none of the driver's CSI versions [0.3.0, 10.0] is supported; use CSI 1.x"),
        drivers.register(new Plugin(socket, FakeDriver.NAME, socket, List.of("0.3.0", "10.0"))));
    api.put(NODES, "n1", "{'metadata': {'labels': {'example.com/zone': 'b'}}}");
    assertEquals(Optional.of("detected topology value collision: driver reported \"example.com/zone\":\"a\" but"
        + " existing label is \"example.com/zone\":\"b\""), drivers.register(driver.plugin));
    driver.info = driver.info.toBuilder().setNodeId("").build();
    assertTrue(drivers.register(driver.plugin).orElseThrow().endsWith("the response has no node ID"));
    driver.faults.put("NodeGetInfo", Status.UNAVAILABLE);
    assertThrows(StatusRuntimeException.class, () -> drivers.register(driver.plugin), "so that it is tried again");
    assertFalse(drivers.isRegistered(FakeDriver.NAME));
  }
}
