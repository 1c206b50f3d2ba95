package dev.keelson.agent.device;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.linux.NativeLinux;
import dev.keelson.agent.linux.OwnedFiles;
import dev.keelson.agent.plugin.PluginDirectories;
import dev.keelson.agent.plugin.PluginRegistry;
import dev.keelson.agent.sample.UnsupportedApi;
import dev.keelson.orchestrator.client.Deletion;
import dev.keelson.orchestrator.client.ListResult;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.types.core.v1.Container;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.io.IOException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** From the socket of a driver to the CDI devices of containers. */
final class DraClaimsTest {
  private final Map<String, ObjectNode> claims = new ConcurrentHashMap<>();
  private final BlockingQueue<String> deletedSlices = new LinkedBlockingQueue<>();
  private final Api api = new Api();
  private final DraDrivers drivers = new DraDrivers(api, "n1", Duration.ZERO);

  @TempDir
  private Path directory;

  private PluginDirectories kubelet;
  private PluginRegistry registry;
  private TestDriver driver;
  private DraClaims devices;

  private final class Api extends UnsupportedApi {
    @Override
    public ObjectNode get(ResourceType type, ObjectKey key) {
      return Optional.ofNullable(claims.get(key.name())).orElseThrow(() -> new Refusal(Reason.NOT_FOUND, "not found"));
    }

    @Override
    public ListResult list(ResourceType type, Selection selection) {
      assertEquals("spec.nodeName=n1", selection.fields());
      return new ListResult(Stream.of(TestDriver.NAME, "other.example.com")
          .map(name -> Yaml.object("{metadata: {name: %s}, spec: {driver: %s}}".formatted(name, name))).toList(), "1");
    }

    @Override
    public void delete(ResourceType type, ObjectKey key, Deletion deletion) {
      deletedSlices.add(key.name());
    }
  }

  @BeforeEach
  void start() throws Exception {
    kubelet = new PluginDirectories(directory.resolve("k"));
    registry = PluginRegistry.start(kubelet, Map.of(DraDrivers.PLUGIN_TYPE, drivers));
    driver = new TestDriver(kubelet.registry().resolve("gpu.sock"), "DRAPlugin", "v1");
    assertEquals("registered", driver.nextCall());
    devices = new DraClaims(directory.resolve("devices"), api, drivers);
    claim("c", "gpu0", TestDriver.NAME);
  }

  @AfterEach
  void stop() {
    devices.close();
    drivers.close();
    registry.close();
    driver.close();
  }

  private void claim(String name, String device, String driverName) {
    claims.put(name, Yaml.object("""
        metadata: {namespace: shop, name: %s, uid: uid-%s}
        status:
          allocation: {devices: {results: [{driver: %s, pool: n1, device: %s}]}}
          reservedFor: [{uid: p1}, {uid: p2}]
        """.formatted(name, name, driverName, device)));
  }

  private static ObjectNode pod(String uid, String claim) {
    return Yaml.object(
        "{metadata: {namespace: shop, uid: %s}, spec: {resourceClaims: [{name: gpu, resourceClaimName: %s}]}}"
            .formatted(uid, claim));
  }

  private List<String> cdiNames(String uses) throws Exception {
    return devices.cdiNames(Pod.of(pod("p1", "c")), Container.of(Yaml.object("resources: {claims: [" + uses + "]}")));
  }

  private List<String> calls() {
    var calls = new ArrayList<String>();
    driver.calls.drainTo(calls);
    return calls;
  }

  private String failure(ObjectNode pod) {
    return assertThrows(DeviceFailure.class, () -> devices.prepare(Pod.of(pod))).text();
  }

  private void restart() throws IOException {
    devices.close();
    devices = new DraClaims(directory.resolve("devices"), api, drivers);
  }

  @Test
  void the_checkpoint_of_an_earlier_release_is_read() throws Exception {
    Files.writeString(Files.createDirectories(directory.resolve("devices")).resolve("uid-c.json"), """
        {"namespace": "shop", "name": "c", "uid": "uid-c", "allocated": [], "pods": {"p1": ["gpu"]}, "complete": true,
         "devices": [{"requests": [], "cdiNames": ["example.com/gpu=old"]}]}""");
    restart();
    assertEquals(List.of("example.com/gpu=old"), cdiNames("{name: gpu}"));
  }

  @Test
  void a_claim_is_prepared_for_its_first_pod_and_unprepared_after_its_last() throws Exception {
    devices.prepare(Pod.of(pod("p1", "c")));
    devices.prepare(Pod.of(pod("p2", "c")));
    devices.release("p1");
    assertEquals(List.of("prepare shop/c"), calls());
    devices.release("p2");
    devices.release("p2");
    assertEquals(List.of("unprepare shop/c"), calls());
    assertEquals(List.of(), OwnedFiles.entries(directory.resolve("devices")));
  }

  @Test
  void a_container_gets_the_devices_of_the_claims_and_requests_that_it_names() throws Exception {
    assertEquals(List.of(), cdiNames(""));
    assertEquals(List.of("example.com/gpu=a", "example.com/gpu=b"), cdiNames("{name: gpu}"));
    assertEquals(List.of("example.com/gpu=a"), cdiNames("{name: gpu, request: a}"));
    assertEquals(List.of("example.com/gpu=b"), cdiNames("{name: gpu, request: b}"));
  }

  @Test
  void after_a_restart_containers_need_no_driver_and_a_new_sandbox_is_prepared_again() throws Exception {
    devices.prepare(Pod.of(pod("p1", "c")));
    restart();
    assertEquals(2, cdiNames("{name: gpu}").size());
    assertEquals(List.of("prepare shop/c"), calls());
    devices.prepare(Pod.of(pod("p1", "c")));
    assertEquals(List.of("prepare shop/c"), calls());
  }

  @Test
  void a_damaged_checkpoint_does_not_cost_a_container_its_devices() throws Exception {
    devices.prepare(Pod.of(pod("p1", "c")));
    Files.writeString(directory.resolve("devices/uid-c.json"), "{\"uid\":");
    restart();
    assertEquals(2, cdiNames("{name: gpu}").size());
  }

  @Test
  void the_claim_of_a_pod_that_was_deleted_meanwhile_is_unprepared_until_that_succeeds() throws Exception {
    claim("d", "gpu1", TestDriver.NAME);
    devices.prepare(Pod.of(pod("p1", "c")));
    devices.prepare(Pod.of(pod("p2", "d")));
    assertEquals(2, calls().size());
    restart();
    driver.error = "busy";
    devices.releaseOthers(List.of("p2"));
    assertEquals("unprepare shop/c", driver.nextCall());
    driver.error = "";
    assertEquals("unprepare shop/c", driver.nextCall());
  }

  @Test
  void a_failed_preparation_is_reported_and_undone() throws Exception {
    driver.error = "too hot";
    assertEquals("NodePrepareResources of DRA driver gpu.example.com failed for ResourceClaim c: too hot",
        failure(pod("p1", "c")));
    assertThrows(DeviceFailure.class, () -> cdiNames("{name: gpu}"));
    assertThrows(DeviceFailure.class, () -> devices.release("p1"));
    driver.error = "";
    devices.release("p1");
    assertEquals(List.of("prepare shop/c", "prepare shop/c", "unprepare shop/c", "unprepare shop/c"), calls());
  }

  @Test
  void a_device_is_not_prepared_for_its_next_claim_before_it_is_unprepared() throws Exception {
    claim("d", "gpu0", TestDriver.NAME);
    devices.prepare(Pod.of(pod("p1", "c")));
    assertEquals("ResourceClaim d waits until the earlier allocation of ResourceClaim shop/c is unprepared",
        failure(pod("p2", "d")));
    devices.release("p1");
    devices.prepare(Pod.of(pod("p2", "d")));
    assertEquals(List.of("prepare shop/c", "unprepare shop/c", "prepare shop/d"), calls());
  }

  @Test
  void a_pod_waits_with_a_reason_for_a_claim_that_it_cannot_use() throws Exception {
    assertEquals("ResourceClaim c is not reserved for this pod", failure(pod("p3", "c")));
    assertEquals("fetch ResourceClaim d: not found", failure(pod("p1", "d")));
    claim("d", "gpu1", "absent.example.com");
    assertEquals("DRA driver absent.example.com is not registered; check that its plugin runs on this node",
        failure(pod("p1", "d")));
    devices.release("p1");
    var generated =
        Yaml.object("{metadata: {uid: p1}, spec: {resourceClaims: [{name: g, resourceClaimTemplateName: t}]}}");
    assertEquals("the ResourceClaim for \"g\" has not been created yet from its template t", failure(generated));
    generated.set("status", Yaml.object("resourceClaimStatuses: [{name: g, resourceClaimName: c}]"));
    assertEquals("ResourceClaim c was not created for this pod (pod is not owner)", failure(generated));
    assertEquals(List.of(), calls());
  }

  @Test
  void the_newer_instance_of_a_driver_is_called_in_its_own_version() throws Exception {
    try (var newer = new TestDriver(kubelet.registry().resolve("sub/new.sock"), "DRAPlugin", "v1beta1")) {
      assertEquals("registered", newer.nextCall());
      devices.prepare(Pod.of(pod("p1", "c")));
      assertEquals("prepare shop/c", newer.nextCall());
    }
  }

  @Test
  void other_plugins_are_told_why_they_are_refused() throws Exception {
    try (var storage = new TestDriver(kubelet.registry().resolve("csi.sock"), "CSIPlugin", "v1");
        var old = new TestDriver(kubelet.registry().resolve("old.sock"), "DRAPlugin", "v1alpha3")) {
      assertEquals("refused: plugins of type \"CSIPlugin\" are not supported; supported types: DRAPlugin",
          storage.nextCall());
      assertEquals("refused: none of the driver's services [v1alpha3.DRAPlugin] is supported; supported services:"
          + " v1.DRAPlugin, v1beta1.DRAPlugin", old.nextCall());
    }
  }

  @Test
  void slices_are_deleted_if_their_driver_was_never_there_or_is_killed() throws Exception {
    drivers.removeStaleSlices();
    assertEquals("other.example.com", deletedSlices.poll(1, TimeUnit.MINUTES));
    driver.close();
    assertEquals(TestDriver.NAME, deletedSlices.poll(1, TimeUnit.MINUTES));
  }

  @Test
  void a_reset_keeps_only_the_files_and_live_sockets_of_plugins() throws Exception {
    registry.close();
    var state = Files.createDirectories(directory.resolve("k/plugins/gpu")).resolve("state.json");
    Files.writeString(state, "{}");
    try (var dead = ServerSocketChannel.open(StandardProtocolFamily.UNIX)) {
      dead.bind(UnixDomainSocketAddress.of(state.resolveSibling("dra.sock")));
    }
    var notices = new ArrayList<String>();
    kubelet.remove(new OwnedFiles(new NativeLinux()), _ -> false, notices::add);
    assertEquals(List.of(state), OwnedFiles.entries(directory.resolve("k/plugins/gpu")));
    assertEquals(List.of(kubelet.registry().resolve("gpu.sock")), OwnedFiles.entries(kubelet.registry()));
    assertEquals(2, notices.size());
  }
}
