package dev.keelson.agent.device.plugin;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.device.plugin.proto.AllocateResponse;
import dev.keelson.agent.device.plugin.proto.RegisterRequest;
import dev.keelson.agent.device.plugin.proto.RegistrationGrpc;
import dev.keelson.agent.grpc.UnixChannel;
import dev.keelson.agent.node.DeviceCount;
import dev.keelson.agent.plugin.Plugin;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.core.v1.PodStatus;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** From the registration of a plugin to the devices of containers. */
final class DevicePluginsTest {
  private static final String GPU = "example.com/gpu";
  private static final Duration LONG = Duration.ofMinutes(1);

  private final List<TestPlugin> started = new ArrayList<>();
  private Instant now = Instant.EPOCH;

  @TempDir
  private Path directory;

  private DevicePlugins plugins;
  private Allocations allocations;

  @BeforeEach
  void start() throws IOException {
    open(new DevicePlugins.Timeouts(LONG, LONG));
  }

  private void open(DevicePlugins.Timeouts timeouts) throws IOException {
    plugins = new DevicePlugins(directory.resolve("resources"), timeouts);
    allocations = new Allocations(directory.resolve("pods"), plugins, () -> now);
  }

  private void restart(Duration call, Duration grace) throws IOException {
    plugins.close();
    open(new DevicePlugins.Timeouts(call, grace));
  }

  @AfterEach
  void stop() {
    plugins.close();
    started.forEach(TestPlugin::close);
  }

  private TestPlugin serve(boolean optionalCalls) throws IOException {
    started.add(new TestPlugin(directory.resolve(started.size() + ".sock"), optionalCalls));
    return started.getLast();
  }

  private static Plugin registration(String resource, TestPlugin plugin) {
    return new Plugin(plugin.socket, resource, plugin.socket, List.of("v1beta1"));
  }

  private TestPlugin plugin(String resource, boolean optionalCalls, String... ids) throws Exception {
    var plugin = serve(optionalCalls);
    assertEquals(Optional.empty(), plugins.register(registration(resource, plugin)));
    plugin.list(ids);
    await(() -> plugins.find(resource).flatMap(Resource::plugin).isPresent());
    return plugin;
  }

  private static void await(BooleanSupplier condition) {
    for (long end = System.nanoTime() + LONG.toNanos(); !condition.getAsBoolean(); LockSupport.parkNanos(1_000_000)) {
      assertTrue(System.nanoTime() < end, "timed out");
    }
  }

  private void awaitCount(int all, int healthy) {
    await(() -> new DeviceCount(all, healthy).equals(plugins.counts().get(GPU)));
  }

  private static String container(String name, int count, String more) {
    return "{name: %s, %s resources: {limits: {%s: %d}, requests: {%s: %d}}}"
        .formatted(name, more, GPU, count, GPU, count);
  }

  private static ObjectNode pod(String uid, int count) {
    return Yaml.object("{metadata: {uid: %s}, spec: {containers: [%s]}}".formatted(uid, container("c", count, "")));
  }

  private Map<String, List<String>> allocate(ObjectNode pod) throws Exception {
    allocations.allocate(Pod.of(pod));
    return allocations.of(pod.at("/metadata/uid").asText()).stream()
        .collect(Collectors.toMap(Allocation::container, Allocation::ids));
  }

  private String failure(ObjectNode pod) {
    var failed = assertThrows(AllocationFailure.class, () -> allocations.allocate(Pod.of(pod)));
    return (failed.isPermanent() ? "rejected: " : "waits: ") + failed.text();
  }

  private String health(String uid) {
    var status = Yaml.object("containerStatuses: [{name: c}]");
    new DeviceHealth(allocations).addTo(PodStatus.of(status), uid);
    return String.join(" ", status.findValuesAsText("health"));
  }

  @Test
  void plugins_register_at_a_socket_whose_creation_removes_theirs() throws Exception {
    var former = serve(false);
    try (var _ = RegistrationService.start(directory, plugins);
        var channel = new UnixChannel(directory.resolve("kubelet.sock"), 1024)) {
      await(() -> Files.exists(directory.resolve("kubelet.sock")));
      assertFalse(Files.exists(former.socket));
      var plugin = serve(false);
      var request = RegisterRequest.newBuilder().setVersion("v1beta1").setEndpoint("1.sock").setResourceName(GPU);
      var _ = channel.callWhenConnected(RegistrationGrpc.getRegisterMethod(), request.build(), LONG);
      plugin.list("a", "b!", "c", "c!", "");
      awaitCount(3, 1);

      Map.of(request.clone().setVersion("v2"), "requested API version \"v2\" is not supported",
          request.clone().setResourceName("cpu"), "the ResourceName \"cpu\" is invalid",
          request.clone().setResourceName("a..b/c"), "the ResourceName \"a..b/c\" is invalid",
          request.clone().setEndpoint("../1.sock"), "the endpoint \"../1.sock\" is not",
          request.clone().setEndpoint(""), "the endpoint \"\" is not").forEach((bad, message) -> {
            var refused = assertThrows(StatusRuntimeException.class,
                () -> channel.call(RegistrationGrpc.getRegisterMethod(), bad.build(), LONG));
            assertTrue(refused.toString().contains(message), refused.toString());
          });
      assertEquals(Map.of(GPU, new DeviceCount(3, 1)), plugins.counts());
    }
  }

  @Test
  void the_end_of_an_instance_does_not_affect_its_successor() throws Exception {
    var plugin = serve(false);
    var first = registration(GPU, plugin);
    var second = registration(GPU, plugin);
    assertEquals(Optional.empty(), plugins.register(first));
    plugin.list("a");
    awaitCount(1, 1);
    plugin(GPU, false, "a", "b");
    plugins.deregister(first);
    plugins.deregister(second);
    assertEquals(new DeviceCount(2, 2), plugins.counts().get(GPU));
  }

  @Test
  void containers_share_devices_only_if_they_never_run_together() throws Exception {
    var plugin = plugin(GPU, true, "a", "b", "c", "d");
    var pod = Yaml.object("{metadata: {uid: p}, spec: {initContainers: [%s, %s, %s], containers: [%s, %s]}}".formatted(
        container("init", 2, ""), container("sidecar", 1, "restartPolicy: Always,"), container("later", 1, ""),
        container("main", 2, ""), container("none", 0, "")));
    assertEquals(Map.of("init", List.of("a", "b"), "sidecar", List.of("a"), "later", List.of("b"),
        "main", List.of("b", "c")), allocate(pod));
    assertEquals(List.of("prefer 2 of [a, b, c, d] with []", "allocate [a, b]", "allocate [a]", "allocate [b]",
        "prefer 2 of [b, c, d] with [b]", "allocate [b, c]"), plugin.takeCalls());
    assertEquals(Map.of("GPUS", "b,c"), allocations.beforeStart(Pod.of(pod), "main").getFirst().edits().environment());
    assertEquals(List.of(), allocations.beforeStart(Pod.of(pod), "none"));
    assertEquals(List.of("prestart [b, c]"), plugin.takeCalls());
  }

  @Test
  void a_preference_counts_only_for_free_and_healthy_devices() throws Exception {
    var plugin = plugin(GPU, true, "a", "b", "c", "d", "e!");
    plugin.preferred = List.of("c", "d");
    assertEquals(Map.of("c", List.of("c")), allocate(pod("p", 1)));
    plugin.preferred = List.of("c", "e", "unknown", "d", "d");
    assertEquals(Map.of("c", List.of("d", "a")), allocate(pod("q", 2)));
  }

  @Test
  void a_pod_waits_for_the_release_of_a_device_but_not_forever() throws Exception {
    plugin(GPU, false, "a");
    allocate(pod("p", 1));
    var shortage = "requested number of devices unavailable for example.com/gpu. Requested: 1, Available: 0";
    assertEquals("waits: " + shortage, failure(pod("q", 1)));
    assertEquals("waits: " + shortage, failure(pod("r", 1)));
    allocations.release("p");
    assertEquals(Map.of("c", List.of("a")), allocate(pod("q", 1)));
    now = now.plus(LONG).plusSeconds(1);
    assertEquals("rejected: " + shortage, failure(pod("r", 1)));
  }

  @Test
  void admission_counts_the_devices_of_admitted_pods_and_not_those_of_the_node_object() throws Exception {
    var plugin = plugin(GPU, false, "a", "b", "c");
    var admission = new DeviceAdmission(allocations);
    allocate(pod("p", 1));
    var running = List.of(pod("p", 1), pod("q", 1));
    assertEquals(Optional.empty(), admission.refusal(Pod.TYPE.views(running), Pod.of(pod("r", 1))));
    assertEquals(Optional.of("Allocate failed due to requested number of devices unavailable for example.com/gpu."
        + " Requested: 2, Available: 1, which is unexpected"),
        admission.refusal(Pod.TYPE.views(running), Pod.of(pod("r", 2))));
    var node = Yaml.object("status: {allocatable: {cpu: 1, example.com/gpu: 0}}");
    assertEquals(Yaml.object("status: {allocatable: {cpu: 1}}"),
        admission.withoutPluginResources(Node.of(node), Pod.of(pod("r", 1))).json());

    plugin.close();
    awaitCount(3, 0);
    assertEquals(Optional.empty(), admission.refusal(Pod.TYPE.views(running), Pod.of(pod("r", 1))));
  }

  @Test
  void a_failed_allocation_takes_no_device() throws Exception {
    var plugin = plugin(GPU, false, "a");
    plugin.fault = response -> response.onError(Status.INTERNAL.withDescription("on fire").asException());
    assertEquals("rejected: rpc error: code = Internal desc = on fire", failure(pod("p", 1)));
    plugin.fault = response -> TestPlugin.reply(response, AllocateResponse.getDefaultInstance());
    assertEquals("rejected: a response without a container from the device plugin of " + GPU, failure(pod("q", 1)));
    plugin.fault = null;
    assertEquals(Map.of("c", List.of("a")), allocate(pod("r", 1)));
  }

  @Test
  void a_plugin_that_hangs_and_crashes_delays_only_its_own_pods() throws Exception {
    var slow = plugin(GPU, false, "a");
    plugin("example.com/nic", false, "n");
    slow.fault = _ -> { };
    var stuck = new FutureTask<>(() -> allocate(pod("p", 1)));
    Thread.startVirtualThread(stuck);
    assertEquals("allocate [a]", slow.calls.poll(1, TimeUnit.MINUTES));
    assertEquals(Map.of("c", List.of("n")), allocate(Yaml.object(pod("q", 1).toString().replace("gpu", "nic"))));

    slow.close();
    var failed = assertThrows(ExecutionException.class, stuck::get).getCause();
    assertFalse(assertInstanceOf(AllocationFailure.class, failed).isPermanent());
    awaitCount(1, 0);
    plugin(GPU, false, "a");
    assertEquals(Map.of("c", List.of("a")), allocate(pod("p", 1)));
  }

  @Test
  void the_status_has_the_health_of_devices() throws Exception {
    var plugin = plugin(GPU, false, "a", "b");
    allocate(pod("p", 2));
    plugin.list("a", "b!");
    awaitCount(2, 1);
    assertEquals("Healthy Unhealthy", health("p"));
    plugin.close();
    awaitCount(2, 0);
    assertEquals("Unknown Unknown", health("p"));
  }

  @Test
  void after_a_restart_containers_start_without_the_plugin_but_sandboxes_wait_for_it() throws Exception {
    plugin(GPU, false, "a", "b", "c");
    allocate(pod("p", 1));
    allocate(pod("q", 1));
    allocate(pod("deleted", 1));
    restart(LONG, LONG);
    assertEquals(Map.of(GPU, new DeviceCount(0, 0)), plugins.counts());
    assertEquals(Map.of("GPUS", "a"), allocations.beforeStart(Pod.of(pod("p", 1)), "c").getFirst().edits()
        .environment());
    now = now.plus(Duration.ofDays(1));
    assertTrue(failure(pod("p", 1)).startsWith("waits: the device plugin of example.com/gpu is not registered"));

    var plugin = plugin(GPU, false, "a", "b!", "c");
    assertEquals(Map.of("c", List.of("a")), allocate(pod("p", 1)));
    assertTrue(failure(pod("q", 1)).startsWith("waits: requested number of devices unavailable"));
    allocations.releaseOthers(List.of("p", "q"));
    assertEquals(Map.of("c", List.of("c")), allocate(pod("q", 1)));
    assertEquals(List.of("allocate [c]"), plugin.takeCalls());
  }

  @Test
  void a_container_waits_for_a_plugin_that_wants_to_be_called_before_its_start() throws Exception {
    plugin(GPU, true, "a");
    allocate(pod("p", 1));
    restart(LONG, LONG);
    assertThrows(AllocationFailure.class, () -> allocations.beforeStart(Pod.of(pod("p", 1)), "c"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "null", "{}", "{\"allocations\":[{\"cont", "{\"allocations\":[{}]}", "\0\0\0\0"})
  void the_runtime_makes_up_for_a_damaged_checkpoint(String content) throws Exception {
    Files.writeString(Files.createDirectories(directory.resolve("pods")).resolve("p.json"), content);
    restart(LONG, LONG);
    allocations.recover("p", "c", GPU, List.of("a"));
    plugin(GPU, false, "a", "b");
    assertEquals(Map.of("c", List.of("b")), allocate(pod("q", 1)));
    assertEquals(Map.of("GPUS", "a"), allocations.beforeStart(Pod.of(pod("p", 1)), "c").getFirst().edits()
        .environment());
  }

  @Test
  void a_resource_is_forgotten_when_neither_the_node_nor_a_pod_has_it_after_the_grace_period() throws Exception {
    restart(LONG, Duration.ZERO);
    plugin(GPU, false, "a").close();
    awaitCount(0, 0);
    allocations.nodeChanged(Node.of(Yaml.object("status: {capacity: {example.com/gpu: '1'}}")));
    assertTrue(failure(pod("p", 1)).startsWith("waits: "));
    var node = Yaml.object("status: {capacity: {example.com/gpu: '0'}, allocatable: {example.com/gpu: '0'}}");
    assertEquals(node, new DeviceAdmission(allocations).withoutPluginResources(Node.of(node), Pod.of(pod("q", 1)))
        .json());
    allocations.nodeChanged(Node.of(node));
    assertEquals(Map.of(GPU, new DeviceCount(0, 0)), plugins.counts());

    allocations.release("p");
    allocations.nodeChanged(Node.of(node));
    restart(LONG, LONG);
    assertEquals(Map.of(), plugins.counts());
    assertEquals(Map.of(), allocate(pod("r", 1)));
  }

  @Test
  void listeners_see_the_last_change_even_if_one_of_them_fails() {
    var seen = new AtomicInteger();
    plugins.onChange(() -> {
      throw new IllegalStateException("a failing listener");
    });
    plugins.onChange(() -> seen.set(plugins.counts().size()));
    plugins.remember("example.com/a");
    await(() -> seen.get() == 1);
    plugins.remember("example.com/b");
    plugins.remember("example.com/c");
    await(() -> seen.get() == 3);
  }

  @Test
  void a_plugin_that_does_not_listen_is_refused() throws Exception {
    restart(Duration.ofMillis(50), LONG);
    var socket = directory.resolve("missing.sock");
    var refusal = plugins.register(new Plugin(socket, GPU, socket, List.of("v1beta1"))).orElseThrow();
    assertTrue(refusal.startsWith("failed to get the options of the plugin at " + socket), refusal);
  }
}
