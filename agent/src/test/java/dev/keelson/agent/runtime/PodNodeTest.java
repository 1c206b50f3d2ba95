package dev.keelson.agent.runtime;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.cgroup.PodCgroups;
import dev.keelson.agent.device.DraClaims;
import dev.keelson.agent.device.DraDrivers;
import dev.keelson.agent.device.plugin.Allocations;
import dev.keelson.agent.device.plugin.DevicePlugins;
import dev.keelson.agent.fencing.FencingFailure;
import dev.keelson.agent.fencing.PodFence;
import dev.keelson.agent.metrics.PodMetrics;
import dev.keelson.agent.plugin.PluginDirectories;
import dev.keelson.agent.pod.Signal;
import dev.keelson.agent.pod.environment.Environment;
import dev.keelson.agent.pod.environment.FakeApi;
import dev.keelson.agent.pod.environment.NodeResolvers;
import dev.keelson.agent.pod.environment.ReferencedObjects;
import dev.keelson.agent.pod.hook.Hooks;
import dev.keelson.agent.pod.lifecycle.Report;
import dev.keelson.agent.pod.probe.Prober;
import dev.keelson.agent.runtime.container.PodDependencies;
import dev.keelson.agent.runtime.container.RuntimeSettings;
import dev.keelson.agent.runtime.cri.Cri;
import dev.keelson.agent.runtime.cri.CriFailure;
import dev.keelson.agent.runtime.cri.proto.StatusResponse;
import dev.keelson.agent.runtime.gc.ContainerInfo;
import dev.keelson.agent.server.NodePods;
import dev.keelson.agent.volume.Volumes;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.event.EventRecorder;
import dev.keelson.orchestrator.client.event.EventType;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.pod.StopDelay;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.node.v1.RuntimeClass;
import dev.keelson.orchestrator.value.Quantity;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node's pods on a runtime that fails by chance, while time runs fifty times as fast. */
final class PodNodeTest {
  private static final int SPEED = 50;

  /** For a machine that is busy with something else. */
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  private final long start = System.nanoTime();
  private final InstantSource clock =
      () -> Instant.parse("2026-12-21T20:00:00Z").plusNanos((System.nanoTime() - start) * SPEED);
  private final BlockingQueue<Map.Entry<String, String>> phases = new LinkedBlockingQueue<>();
  private final BlockingQueue<String> events = new LinkedBlockingQueue<>();
  private final CompletableFuture<Integer> leftAtRemoval = new CompletableFuture<>();
  private final CountingFence fence = new CountingFence();
  private final CompletableFuture<Throwable> fault = new CompletableFuture<>();

  @TempDir
  private Path directory;

  private PodCgroups cgroups;
  private Volumes volumes;
  private DraClaims devices;
  private Allocations allocations;
  private FakeApi shelf;

  @BeforeEach
  void open() throws IOException {
    var proc = Files.createDirectories(directory.resolve("proc/self"));
    var lines = new StringBuilder();
    for (var controller : List.of("cpu", "memory", "pids")) {
      var place = Files.createDirectories(directory.resolve(controller));
      lines.append("1 2 0:3 / ").append(place).append(" rw - cgroup cgroup rw,").append(controller).append('\n');
    }
    Files.writeString(proc.resolve("mountinfo"), lines);
    cgroups = PodCgroups.open(directory.resolve("proc"), Map.of("cpu", "2", "memory", "1Gi"), Quantity.ZERO, -1);
    shelf = new FakeApi();
    volumes = Volumes.open(directory.resolve("pods"), shelf, "n1", 1 << 30, clock, new PluginDirectories(directory));
    devices = new DraClaims(directory.resolve("devices"), shelf, new DraDrivers(shelf, "n1", Duration.ZERO));
    allocations = new Allocations(directory.resolve("devices/pods"),
        new DevicePlugins(directory.resolve("devices/resources"), DevicePlugins.Timeouts.DEFAULT), clock);
  }

  @AfterEach
  void nothing_has_broken() {
    allocations.plugins().close();
    volumes.close();
    assertEquals("no fault", fault.getNow(new Throwable("no fault")).getMessage());
    assertEquals(List.of(), events.stream().filter(event -> event.contains("FailedSync")).toList());
  }

  private PodNode node(Cri cri) throws CriFailure {
    return node(cri, this::reported);
  }

  private PodNode node(Cri cri, BiConsumer<ObjectKey, Report> reports) throws CriFailure {
    return PodNode.start(equipment(cri), settings(),
        new PodNode.Dependencies(reports, new Events(), (_, _) -> Optional.empty(), clock, fault::complete));
  }

  private PodDependencies equipment(Cri cri) {
    var objects = new ReferencedObjects(shelf);
    var commands = new CriCommands(cri);
    return new PodDependencies(cri, cgroups, volumes, objects, new Environment(objects, Map.of()),
        Prober.start(commands, clock, new Random(1)), new Hooks(commands, clock), devices, allocations,
        new PodMetrics(clock), fence);
  }

  /** Allows a number of starts, of sandboxes or containers. */
  private static final class CountingFence implements PodFence {
    final AtomicInteger starts = new AtomicInteger(Integer.MAX_VALUE);

    @Override
    public void require(Pod pod, Path cgroup) throws FencingFailure {
      if (starts.getAndDecrement() <= 0) {
        throw new FencingFailure("FencingLeaseNotHeld", "no lease");
      }
    }

    @Override
    public void release(String uid) {}
  }

  private RuntimeSettings settings() {
    return new RuntimeSettings(
        directory.resolve("pods"), directory.resolve("logs"), "n1", List.of("10.0.0.1"), "10.96.0.10",
        "cluster.local", NodeResolvers.NONE, 1 << 30, "fake", false, true);
  }

  private final class Events implements EventRecorder {
    @Override
    public void record(ObjectNode about, EventType type, String reason, String message) {
      recordPart(about, "", type, reason, message);
    }

    @Override
    public void recordPart(ObjectNode about, String fieldPath, EventType type, String reason, String message) {
      events.add(fieldPath + " " + reason + ": " + message);
    }
  }

  private void reported(ObjectKey pod, Report report) {
    phases.add(Map.entry(pod.name(), report.status().tree().path("phase").asText()));
  }

  private static ObjectNode pod(int number) {
    return FakeApi.json("{'kind': 'Pod', 'metadata': {'name': 'p" + number + "', 'namespace': 'ns', 'uid': 'u" + number
        + "'}, 'spec': {'nodeName': 'n1', 'enableServiceLinks': false, 'containers': [{'name': 'a', 'image': 'i'},"
        + " {'name': 'b', 'image': 'i'}]}, 'status': {'phase': 'Pending'}}");
  }

  private void await(List<ObjectNode> pods, String phase) throws InterruptedException {
    var last = new HashMap<String, String>();
    pods.forEach(each -> last.put(each.path("metadata").path("name").asText(), "not reported"));
    while (!last.values().stream().allMatch(phase::equals)) {
      var report = phases.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS);
      assertNotNull(report, () -> "still " + last);
      last.put(report.getKey(), report.getValue());
    }
  }

  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void whatever_fails_pods_run_in_the_end_and_leave_nothing(long seed) throws Exception {
    try (var runtime = new FakeRuntime(directory.resolve("cri.sock"), seed, 0);
        var cri = Cri.open(directory.resolve("cri.sock")); var node = node(cri)) {
      runtime.failing(0.2);
      var pods = IntStream.range(0, 6).mapToObj(PodNodeTest::pod).toList();
      pods.forEach(pod -> node.podChanged(Optional.empty(), Optional.of(Pod.of(pod))));
      await(pods, "Running");
      runtime.endOne();
      runtime.loseSandboxes();
      runtime.failing(0);
      pods.forEach(pod -> node.podChanged(Optional.of(Pod.of(pod)), Optional.empty()));
      assertEquals("", runtime.awaitEmpty(PATIENCE));
    }
  }

  private String awaitEventWith(String text) throws InterruptedException {
    while (true) {
      var event = events.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS);
      assertNotNull(event, () -> "no event with " + text);
      if (event.contains(text)) {
        return event.strip();
      }
    }
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void sandboxes_and_containers_wait_for_the_fencing_lease(int sandboxes) throws Exception {
    fence.starts.set(sandboxes);
    try (var runtime = new FakeRuntime(directory.resolve("cri.sock"), 1, 0);
        var cri = Cri.open(directory.resolve("cri.sock")); var node = node(cri, (key, report) -> {
          report.status().containerStatuses().forEach(each -> events.add("waits: " + each.state().waiting().reason()));
          reported(key, report);
        })) {
      node.podChanged(Optional.empty(), Optional.of(Pod.of(pod(1))));
      awaitEventWith("waits: FencingLeaseNotHeld");
      assertEquals(sandboxes, runtime.size());

      fence.starts.set(Integer.MAX_VALUE);
      await(List.of(pod(1)), "Running");
    }
  }

  @Test
  void a_failing_network_plugin_leaks_no_sandboxes() throws Exception {
    try (var runtime = new FakeRuntime(directory.resolve("cri.sock"), 1, 0);
        var cri = Cri.open(directory.resolve("cri.sock")); var node = node(cri)) {
      runtime.breakPlugin(true);
      node.podChanged(Optional.empty(), Optional.of(Pod.of(pod(1))));
      for (int i = 0; i < 3; i++) {
        assertTrue(awaitEventWith("FailedCreatePodSandBox").endsWith("failed to find plugin \"bridge\""));
      }
      assertEquals(1, runtime.size());
      runtime.breakPlugin(false);
      await(List.of(pod(1)), "Running");
      assertEquals(1, runtime.handlers().size());
    }
    assertEquals(List.of(5L, 5L, 10L, 20L, 30L, 30L),
        IntStream.of(0, 1, 2, 3, 4, 1_000).mapToObj(count -> SandboxActions.backoff(count).toSeconds()).toList());
  }

  @Test
  void only_pods_on_the_host_network_start_before_the_network_is_ready() throws Exception {
    try (var runtime = new FakeRuntime(directory.resolve("cri.sock"), 1, 0);
        var cri = Cri.open(directory.resolve("cri.sock")); var node = node(cri)) {
      runtime.report(RuntimeHealthTest.failing("NetworkReady", "NetworkPluginNotReady", "cni plugin not initialized"));
      var host = pod(2);
      host.withObject("/spec").put("hostNetwork", true);
      List.of(pod(1), host).forEach(pod -> node.podChanged(Optional.empty(), Optional.of(Pod.of(pod))));
      assertEquals("NetworkNotReady: network is not ready: container runtime network not ready: NetworkReady=false"
          + " reason:NetworkPluginNotReady message:cni plugin not initialized", awaitEventWith("NetworkNotReady"));
      awaitEventWith("Started container b");
      assertEquals(1, runtime.handlers().size());
      runtime.report(StatusResponse.getDefaultInstance());
      await(List.of(pod(1), host), "Running");
    }
  }

  private ObjectNode podWithMount(String recursiveReadOnly) {
    var pod = pod(1);
    pod.withArray("/spec/volumes").addObject().put("name", "v").putObject("hostPath").put("path", directory.toString());
    pod.withArray("/spec/containers/0/volumeMounts").addObject().put("name", "v").put("mountPath", "/v")
        .put("readOnly", true).put("recursiveReadOnly", recursiveReadOnly);
    return pod;
  }

  @ParameterizedTest
  @CsvSource({"IfPossible, false, Disabled", "IfPossible, true, Enabled", "Enabled, true, Enabled"})
  void a_mount_is_recursive_where_the_handler_supports_it(String mode, boolean supported, String expected)
      throws Exception {
    var running = new CompletableFuture<String>();
    try (var runtime = new FakeRuntime(directory.resolve("cri.sock"), 1, 0);
        var cri = Cri.open(directory.resolve("cri.sock"));
        var node = node(cri, (_, report) -> Optional.of(report.status().tree().at("/containerStatuses/0"))
            .filter(status -> status.path("state").has("running"))
            .ifPresent(status -> running.complete(status.at("/volumeMounts/0/recursiveReadOnly").asText())))) {
      var status = StatusResponse.newBuilder();
      status.addRuntimeHandlersBuilder().getFeaturesBuilder().setRecursiveReadOnlyMounts(supported);
      runtime.report(status.build());
      node.podChanged(Optional.empty(), Optional.of(Pod.of(podWithMount(mode))));
      assertEquals(expected, running.get(PATIENCE.toSeconds(), TimeUnit.SECONDS));
    }
  }

  @Test
  void a_mount_that_must_be_recursive_is_refused_by_a_runtime_without_the_feature() throws Exception {
    try (var runtime = new FakeRuntime(directory.resolve("cri.sock"), 1, 0);
        var cri = Cri.open(directory.resolve("cri.sock")); var node = node(cri)) {
      node.podChanged(Optional.empty(), Optional.of(Pod.of(podWithMount("Enabled"))));
      awaitEventWith("volume \"v\" requested recursive read-only mode, but it is not supported by the runtime");
      assertEquals(List.of(), runtime.running().stream().filter(each -> each.startsWith("p1/a/")).toList());
    }
  }

  @Test
  void the_garbage_collector_sees_the_image_of_a_volume_as_used() throws Exception {
    var pod = pod(1);
    pod.withArray("/spec/volumes").add(FakeApi.json("{'name': 'v', 'image': {'reference': 'data'}}"));
    pod.withArray("/spec/containers/0/volumeMounts").add(FakeApi.json("{'name': 'v', 'mountPath': '/v'}"));
    try (var _ = new FakeRuntime(directory.resolve("cri.sock"), 1, 0);
        var cri = Cri.open(directory.resolve("cri.sock")); var node = node(cri)) {
      node.podChanged(Optional.empty(), Optional.of(Pod.of(pod)));
      await(List.of(pod), "Running");
      assertEquals(List.of("a"), new CriContents(cri, directory, "pause", Set::of).containers().stream()
          .filter(container -> container.imageIds().contains("sha256:1")).map(ContainerInfo::name).toList());
    }
  }

  @Test
  void a_pod_starts_when_those_that_it_preempts_have_ended() throws Exception {
    var oneAtATime = new PodAdmission() {
      @Override
      public Optional<Signal.PodRejected> refusal(Collection<Pod> running, Pod pod) {
        return running.stream().findAny().map(_ -> new Signal.PodRejected("OutOfpods", "full"));
      }

      @Override
      public List<Pod> victims(Collection<Pod> running, Pod pod) {
        return List.copyOf(running);
      }
    };
    try (var runtime = new FakeRuntime(directory.resolve("cri.sock"), 1, 0);
        var cri = Cri.open(directory.resolve("cri.sock")); var node = PodNode.start(equipment(cri), settings(),
            new PodNode.Dependencies(this::reported, new Events(), oneAtATime, clock, fault::complete))) {
      node.podChanged(Optional.empty(), Optional.of(Pod.of(pod(1))));
      await(List.of(pod(1)), "Running");
      node.podChanged(Optional.empty(), Optional.of(Pod.of(pod(2))));
      var seen = new ArrayList<Map.Entry<String, String>>();
      while (!seen.contains(Map.entry("p2", "Running"))) {
        seen.add(requireNonNull(phases.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS), seen::toString));
      }
      assertTrue(seen.contains(Map.entry("p1", "Failed")), seen::toString);
      assertTrue(events.contains(" Preempting: Preempted in order to admit critical pod"), events::toString);
      assertEquals(List.of("p2", "p2"), runtime.running().stream().map(name -> name.substring(0, 2)).toList());
    }
  }

  @Test
  void a_pod_runs_as_its_runtime_class_says() throws Exception {
    shelf.with(ResourceType.of(RuntimeClass.TYPE), "{'metadata': {'name': 'confined'}, 'handler': 'runsc'}");
    try (var runtime = new FakeRuntime(directory.resolve("cri.sock"), 1, 0);
        var cri = Cri.open(directory.resolve("cri.sock")); var node = node(cri)) {
      var pod = pod(1);
      pod.withObject("/spec").put("runtimeClassName", "confined");
      node.podChanged(Optional.empty(), Optional.of(Pod.of(pod)));
      await(List.of(pod), "Running");
      assertEquals(List.of("runsc"), runtime.handlers());
    }
  }

  @Test
  void who_collects_logs_finds_those_of_containers() throws Exception {
    try (var runtime = new FakeRuntime(directory.resolve("cri.sock"), 1, 0);
        var cri = Cri.open(directory.resolve("cri.sock")); var node = node(cri)) {
      node.podChanged(Optional.empty(), Optional.of(Pod.of(pod(1))));
      await(List.of(pod(1)), "Running");
      var id = runtime.running().getFirst().replace("p1/a/", "");
      assertEquals(directory.resolve("logs/ns_p1_u1/a/0.log"),
          Files.readSymbolicLink(directory.resolve("containers/p1_ns_a-" + id + ".log")));
    }
  }

  @Test
  void a_node_that_was_started_again_finds_its_pods_and_removes_those_of_others() throws Exception {
    try (var runtime = new FakeRuntime(directory.resolve("cri.sock"), 1, 0);
        var cri = Cri.open(directory.resolve("cri.sock"))) {
      var stays = pod(1);
      var goes = pod(2);
      try (var node = node(cri)) {
        List.of(stays, goes).forEach(pod -> node.podChanged(Optional.empty(), Optional.of(Pod.of(pod))));
        await(List.of(stays, goes), "Running");
      }
      var before = runtime.running();
      try (var node = node(cri)) {
        node.podChanged(Optional.empty(), Optional.of(Pod.of(stays)));
        await(List.of(stays), "Running");
        node.markSynced();
        assertEquals(
            before.stream().filter(each -> each.startsWith("p1/")).toList(), runtime.awaitOnly("p1/", PATIENCE));
      }
    }
  }

  @Test
  void what_runs_is_found_however_often_the_runtime_fails() throws Exception {
    try (var runtime = new FakeRuntime(directory.resolve("cri.sock"), 1, 0);
        var cri = Cri.open(directory.resolve("cri.sock"))) {
      var pods = IntStream.range(0, 6).mapToObj(PodNodeTest::pod).toList();
      try (var node = node(cri)) {
        pods.forEach(pod -> node.podChanged(Optional.empty(), Optional.of(Pod.of(pod))));
        await(pods, "Running");
      }
      var before = runtime.running();
      try (var node = node(cri)) {
        runtime.failing(0.3);
        pods.forEach(pod -> node.podChanged(Optional.empty(), Optional.of(Pod.of(pod))));
        await(pods, "Running");
        assertEquals(before, runtime.running());
      }
    }
  }

  @Test
  void a_container_of_which_the_runtime_knows_nothing_is_started_again() throws Exception {
    var statuses = new LinkedBlockingQueue<ObjectNode>();
    try (var runtime = new FakeRuntime(directory.resolve("cri.sock"), 1, 0);
        var cri = Cri.open(directory.resolve("cri.sock"));
        var node = node(cri, (_, report) -> statuses.add(report.status().tree()))) {
      node.podChanged(Optional.empty(), Optional.of(Pod.of(pod(1))));
      while (!next(statuses).path("phase").asText().equals("Running")) { }
      runtime.loseSightOfOne();
      while (next(statuses).findValues("restartCount").stream().allMatch(count -> count.asInt() == 0)) { }
    }
  }

  /** Else a pod that never restarts would have failed before it had done anything. */
  @Test
  void a_container_whose_start_was_not_answered_runs_on() throws Exception {
    try (var runtime = new FakeRuntime(directory.resolve("cri.sock"), 1, 0);
        var cri = Cri.open(directory.resolve("cri.sock")); var node = node(cri)) {
      runtime.loseAnswerToStart();
      var pod = pod(1);
      pod.withObject("/spec").put("restartPolicy", "Never");
      node.podChanged(Optional.empty(), Optional.of(Pod.of(pod)));
      await(List.of(pod), "Running");
      assertEquals(2, runtime.running().size());
    }
  }

  /** A static pod has no status that would tell of them, and others' may be late. */
  @Test
  void init_containers_do_not_run_again_beside_main_ones() throws Exception {
    try (var runtime = new FakeRuntime(directory.resolve("cri.sock"), 1, 0);
        var cri = Cri.open(directory.resolve("cri.sock"))) {
      var pod = pod(1);
      try (var node = node(cri)) {
        node.podChanged(Optional.empty(), Optional.of(Pod.of(pod)));
        await(List.of(pod), "Running");
      }
      var before = runtime.running();
      pod.withObject("/spec").putArray("initContainers").addObject().put("name", "i").put("image", "i");
      try (var node = node(cri)) {
        node.podChanged(Optional.empty(), Optional.of(Pod.of(pod)));
        await(List.of(pod), "Running");
        assertEquals(before, runtime.running());
      }
    }
  }

  /** As a static pod does whose manifest is moved away and back. */
  @Test
  void a_pod_that_comes_back_under_its_uid_begins_anew() throws Exception {
    try (var runtime = new FakeRuntime(directory.resolve("cri.sock"), 1, 0);
        var cri = Cri.open(directory.resolve("cri.sock"))) {
      var pod = pod(1);
      try (var node = node(cri)) {
        node.podChanged(Optional.empty(), Optional.of(Pod.of(pod)));
        await(List.of(pod), "Running");
      }
      var before = runtime.running();
      var statuses = new LinkedBlockingQueue<ObjectNode>();
      try (var node = node(cri, (_, report) -> statuses.add(report.status().tree()))) {
        node.podChanged(Optional.empty(), Optional.of(Pod.of(pod)));
        node.podChanged(Optional.of(Pod.of(pod)), Optional.empty());
        node.podChanged(Optional.empty(), Optional.of(Pod.of(pod)));
        var status = next(statuses);
        while (!isOfAnother(status, before)) {
          status = next(statuses);
        }
        assertEquals(0, status.at("/containerStatuses/0/restartCount").asInt(), status::toString);
      }
    }
  }

  private static ObjectNode next(BlockingQueue<ObjectNode> statuses) throws InterruptedException {
    var status = statuses.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS);
    assertNotNull(status);
    return status;
  }

  /** Whether the first container runs, and is none of those. */
  private static boolean isOfAnother(ObjectNode status, List<String> running) {
    var id = status.at("/containerStatuses/0/containerID").asText("").replaceFirst(".*/", "");
    return !id.isEmpty() && running.stream().noneMatch(each -> each.endsWith("/" + id));
  }

  @Test
  void a_pod_that_is_deleted_by_force_runs_its_hook_and_has_two_seconds_to_end() throws Exception {
    try (var runtime = new FakeRuntime(directory.resolve("cri.sock"), 1, 0);
        var cri = Cri.open(directory.resolve("cri.sock")); var node = node(cri)) {
      var pod = withHook(pod(1), "preStop", "true");
      node.podChanged(Optional.empty(), Optional.of(Pod.of(pod)));
      await(List.of(pod), "Running");
      node.podChanged(Optional.of(Pod.of(pod)), Optional.empty());
      assertEquals("", runtime.awaitEmpty(PATIENCE));
      assertEquals(List.of("true"), runtime.awaitCommands(1, PATIENCE));
      assertEquals(List.of(2L, 2L), runtime.graces());
    }
  }

  @Test
  void a_pod_that_requests_a_delay_spends_it_of_its_grace_period_before_the_signal() throws Exception {
    long grace = PATIENCE.toSeconds() * SPEED;
    var pod = Pod.of(pod(1));
    pod.editMetadata().editAnnotations().put(StopDelay.ANNOTATION, "true");
    pod.editSpec().setTerminationGracePeriodSeconds(grace);
    try (var runtime = new FakeRuntime(directory.resolve("cri.sock"), 1, 0);
        var cri = Cri.open(directory.resolve("cri.sock")); var node = node(cri)) {
      node.podChanged(Optional.empty(), Optional.of(pod));
      await(List.of(pod.tree()), "Running");
      var deleted = pod.copy();
      deleted.editMetadata().setDeletionTimestamp(Instant.EPOCH).setDeletionGracePeriodSeconds(grace);
      node.podChanged(Optional.of(pod), Optional.of(deleted));
      assertEquals("", runtime.awaitEmpty(PATIENCE));
      assertEquals(List.of(true, true), runtime.graces().stream().map(left -> left < grace - 2 * SPEED).toList());
    }
  }

  private static ObjectNode withHook(ObjectNode pod, String hook, String program) {
    pod.withObject("/spec/containers/0/lifecycle/" + hook + "/exec").putArray("command").add(program);
    return pod;
  }

  @Test
  void a_pod_that_was_deleted_while_no_agent_ran_gets_its_hook_and_its_signal() throws Exception {
    try (var runtime = new FakeRuntime(directory.resolve("cri.sock"), 1, 0);
        var cri = Cri.open(directory.resolve("cri.sock"))) {
      var pod = withHook(pod(1), "preStop", "true");
      try (var node = node(cri)) {
        node.podChanged(Optional.empty(), Optional.of(Pod.of(pod)));
        await(List.of(pod), "Running");
      }
      try (var node = node(cri)) {
        node.markSynced();
        assertEquals("", runtime.awaitEmpty(PATIENCE));
        assertEquals(List.of("true"), runtime.awaitCommands(1, PATIENCE));
        assertEquals(List.of(2L, 2L), runtime.graces());
      }
    }
  }

  @Test
  void during_its_post_start_hook_a_container_takes_commands_and_is_stopped_like_any_other() throws Exception {
    try (var runtime = new FakeRuntime(directory.resolve("cri.sock"), 1, 0);
        var cri = Cri.open(directory.resolve("cri.sock")); var node = node(cri)) {
      var pod = withHook(withHook(pod(1), "postStart", "hang"), "preStop", "true");
      node.podChanged(Optional.empty(), Optional.of(Pod.of(pod)));
      assertEquals(List.of("hang"), runtime.awaitCommands(1, PATIENCE));
      var found = new RuntimePods(node, equipment(cri), settings()).pod("ns", "p1").orElseThrow();
      assertEquals(List.of(true), found.containers().values().stream().map(NodePods.PodContainer::running).toList());
      assertTrue(events.contains("spec.containers{a} Started: Started container a"), events::toString);

      node.evict("u1", "Evicted", "The node was low on memory.", Duration.ZERO);
      assertEquals(List.of("hang", "true"), runtime.awaitCommands(2, PATIENCE));
      assertEquals(List.of(), runtime.awaitOnly("none", PATIENCE));
    }
  }

  @Test
  void a_container_that_could_not_be_started_has_an_id_and_a_log() throws Exception {
    var statuses = new LinkedBlockingQueue<ObjectNode>();
    try (var _ = new FakeRuntime(directory.resolve("cri.sock"), 1, 0);
        var cri = Cri.open(directory.resolve("cri.sock"));
        var node = node(cri, (_, report) -> statuses.add(report.status().tree()))) {
      var pod = pod(1);
      pod.withObject("/spec").put("restartPolicy", "Never").withObject("/containers/1").put("name", "unstartable");
      node.podChanged(Optional.empty(), Optional.of(Pod.of(pod)));
      var ended = "/containerStatuses/1/state/terminated";
      assertTrue(until(statuses, ended).at(ended + "/containerID").asText().startsWith("fake://"));
      var found = new RuntimePods(node, equipment(cri), settings()).pod("ns", "p1").orElseThrow();
      assertEquals(Optional.of(directory.resolve("logs/ns_p1_u1/unstartable/0.log")),
          Optional.ofNullable(found.containers().get("unstartable")).map(NodePods.PodContainer::log));
    }
  }

  @Test
  void a_container_that_cannot_be_created_again_keeps_the_log_of_its_last_run() throws Exception {
    shelf.with(ResourceTypes.SECRETS, "{'metadata': {'name': 's', 'namespace': 'ns'}}");
    var statuses = new LinkedBlockingQueue<ObjectNode>();
    try (var runtime = new FakeRuntime(directory.resolve("cri.sock"), 1, 0);
        var cri = Cri.open(directory.resolve("cri.sock"));
        var node = node(cri, (_, report) -> statuses.add(report.status().tree()))) {
      node.podChanged(Optional.empty(), Optional.of(Pod.of(withSecret(pod(1)))));
      until(statuses, "/containerStatuses/0/state/running");
      shelf.without(ResourceTypes.SECRETS, "ns", "s");
      runtime.endOne();
      until(statuses, "/containerStatuses/0/state/waiting");
      var found = new RuntimePods(node, equipment(cri), settings()).pod("ns", "p1").orElseThrow();
      assertEquals(List.of(directory.resolve("logs/ns_p1_u1/a/0.log")),
          found.containers().values().stream().map(NodePods.PodContainer::log).toList());
    }
  }

  /** With only its first container, which needs the Secret {@code s}. */
  private static ObjectNode withSecret(ObjectNode pod) {
    pod.withArray("/spec/containers").remove(1);
    pod.withArray("/spec/containers/0/envFrom").add(FakeApi.json("{'secretRef': {'name': 's'}}"));
    return pod;
  }

  @Test
  void a_deleted_pod_is_given_up_when_nothing_of_it_is_left() throws Exception {
    var pod = pod(1);
    ((ObjectNode) pod.at("/spec/containers/0")).set(
        "lifecycle", FakeApi.json("{'preStop': {'exec': {'command': ['no-such-program']}}}"));
    // A hook that fails after its time is not told of, and the usual thirty seconds are over in a moment here.
    pod.withObject("/spec").put("terminationGracePeriodSeconds", PATIENCE.toSeconds() * SPEED);
    try (var runtime = new FakeRuntime(directory.resolve("cri.sock"), 1, 0);
        var cri = Cri.open(directory.resolve("cri.sock")); var node = node(cri, (key, report) -> {
          reported(key, report);
          if (report.remove()) {
            leftAtRemoval.complete(runtime.size());
          }
        })) {
      node.podChanged(Optional.empty(), Optional.of(Pod.of(pod)));
      await(List.of(pod), "Running");
      var deleted = pod.deepCopy();
      deleted.withObject("/metadata").put("deletionTimestamp", "2026-12-21T20:00:00Z");
      node.podChanged(Optional.of(Pod.of(pod)), Optional.of(Pod.of(deleted)));
      assertEquals(0, leftAtRemoval.get(PATIENCE.toSeconds(), TimeUnit.SECONDS));
      assertTrue(events.contains("spec.containers{a} FailedPreStopHook: PreStopHook failed"), events::toString);
    }
  }

  @Test
  void the_log_of_a_pod_that_ended_before_is_that_of_its_last_attempt() throws Exception {
    try (var _ = new FakeRuntime(directory.resolve("cri.sock"), 1, 0);
        var cri = Cri.open(directory.resolve("cri.sock")); var node = node(cri)) {
      var pod = pod(1);
      pod.set("status", FakeApi.json(
          "{'phase': 'Succeeded', 'startTime': '2026-12-21T19:00:00Z', 'containerStatuses': ["
          + "{'name': 'a', 'restartCount': 2, 'containerID': 'c', 'state': {'terminated': {'exitCode': 0}}}"
          + "]}"));
      node.podChanged(Optional.empty(), Optional.of(Pod.of(pod)));
      var found = new RuntimePods(node, equipment(cri), settings()).pod("ns", "p1").orElseThrow();
      assertEquals(List.of(directory.resolve("logs/ns_p1_u1/a/2.log")),
          found.containers().values().stream().map(NodePods.PodContainer::log).toList());
    }
  }

  @Test
  void a_privileged_container_joins_a_pod_that_has_none() throws Exception {
    var statuses = new LinkedBlockingQueue<ObjectNode>();
    try (var _ = new FakeRuntime(directory.resolve("cri.sock"), 1, 0);
        var cri = Cri.open(directory.resolve("cri.sock"));
        var node = node(cri, (_, report) -> statuses.add(report.status().tree()))) {
      node.podChanged(Optional.empty(), Optional.of(Pod.of(pod(1))));
      until(statuses, "/containerStatuses/0/state/running");
      var debugged = pod(1);
      debugged.withArray("/spec/ephemeralContainers")
          .add(FakeApi.json("{'name': 'e', 'image': 'i', 'securityContext': {'privileged': true}}"));
      node.podChanged(Optional.of(Pod.of(pod(1))), Optional.of(Pod.of(debugged)));
      var status = until(statuses, "/ephemeralContainerStatuses/0/state/running");
      assertTrue(status.at("/ephemeralContainerStatuses/0/containerID").asText().startsWith("fake://"));
    }
  }

  /** The first status that has something at this place. */
  private static ObjectNode until(BlockingQueue<ObjectNode> statuses, String pointer) throws InterruptedException {
    return until(statuses, status -> !status.at(pointer).isMissingNode());
  }

  private static ObjectNode until(BlockingQueue<ObjectNode> statuses, Predicate<ObjectNode> wanted)
      throws InterruptedException {
    long end = System.nanoTime() + PATIENCE.toNanos();
    var status = next(statuses);
    while (!wanted.test(status)) {
      assertTrue(System.nanoTime() < end, status::toString);
      status = next(statuses);
    }
    return status;
  }

  @Test
  void a_container_whose_hook_failed_has_its_own_exit_code_and_a_log() throws Exception {
    var statuses = new LinkedBlockingQueue<ObjectNode>();
    try (var runtime = new FakeRuntime(directory.resolve("cri.sock"), 1, 0);
        var cri = Cri.open(directory.resolve("cri.sock"));
        var node = node(cri, (_, report) -> statuses.add(report.status().tree()))) {
      var pod = pod(1);
      pod.withObject("/spec").put("restartPolicy", "Never");
      pod.withObject("/spec/containers/0/lifecycle/postStart/exec").putArray("command").add("no-such-program");
      node.podChanged(Optional.empty(), Optional.of(Pod.of(pod)));
      var ended = "/containerStatuses/0/state/terminated";
      assertEquals(1, until(statuses, ended).at(ended + "/exitCode").asInt());
      assertEquals(List.of(30L), runtime.graces());
      var found = new RuntimePods(node, equipment(cri), settings()).pod("ns", "p1").orElseThrow();
      assertEquals(Optional.of(directory.resolve("logs/ns_p1_u1/a/0.log")),
          Optional.ofNullable(found.containers().get("a")).map(NodePods.PodContainer::log));
    }
  }

  @Test
  void the_hook_of_a_sidecar_does_not_wait_for_the_main_containers() throws Exception {
    var pod = pod(1);
    pod.withObject("/spec").put("terminationGracePeriodSeconds", 2 * PATIENCE.toSeconds() * SPEED)
        .putArray("initContainers").add(FakeApi.json("{'name': 's', 'image': 'i', 'restartPolicy': 'Always',"
            + " 'lifecycle': {'preStop': {'exec': {'command': ['no-such-program']}}}}"));
    pod.withObject("/spec/containers/0/lifecycle/preStop/sleep").put("seconds", 2 * PATIENCE.toSeconds());
    try (var runtime = new FakeRuntime(directory.resolve("cri.sock"), 1, 0);
        var cri = Cri.open(directory.resolve("cri.sock")); var node = node(cri)) {
      node.podChanged(Optional.empty(), Optional.of(Pod.of(pod)));
      await(List.of(pod), "Running");
      var deleted = pod.deepCopy();
      deleted.withObject("/metadata").put("deletionTimestamp", "2026-12-21T20:00:00Z");
      node.podChanged(Optional.of(Pod.of(pod)), Optional.of(Pod.of(deleted)));
      String event;
      do {
        event = events.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        assertNotNull(event);
      } while (!event.equals("spec.initContainers{s} FailedPreStopHook: PreStopHook failed"));
      assertEquals(List.of("a", "s"),
          runtime.running().stream().map(each -> each.split("/", -1)[1]).filter(name -> !name.equals("b")).toList());
    }
  }

  /** The status that the next agent finds may be that of running containers, or none yet. */
  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void an_image_that_was_changed_while_no_agent_ran_replaces_its_container(boolean reported) throws Exception {
    try (var runtime = new FakeRuntime(directory.resolve("cri.sock"), 1, 0);
        var cri = Cri.open(directory.resolve("cri.sock"))) {
      var pod = runWithoutAgent(cri);
      if (!reported) {
        pod.putObject("status");
      }
      var before = runtime.running();
      pod.withObject("/spec/containers/0").put("image", "other");
      var statuses = new LinkedBlockingQueue<ObjectNode>();
      try (var node = node(cri, (_, report) -> statuses.add(report.status().tree()))) {
        node.podChanged(Optional.empty(), Optional.of(Pod.of(pod)));
        var status = until(statuses, "/containerStatuses/0/lastState/terminated");
        assertEquals("other", status.at("/containerStatuses/0/image").asText());
        assertEquals(before.getLast(), runtime.running().getLast());
      }
    }
  }

  @Test
  void a_container_whose_image_was_not_recorded_runs_on() throws Exception {
    try (var runtime = new FakeRuntime(directory.resolve("cri.sock"), 1, 0);
        var cri = Cri.open(directory.resolve("cri.sock"))) {
      var pod = runWithoutAgent(cri);
      runtime.dropAnnotations();
      events.clear();
      try (var node = node(cri)) {
        node.podChanged(Optional.empty(), Optional.of(Pod.of(pod)));
        node.podChanged(Optional.empty(), Optional.of(Pod.of(pod(2)))); // takes longer than to decide about the first
        await(List.of(pod(2)), "Running");
        assertEquals(List.of(), events.stream().filter(event -> event.contains("Killing")).toList());
      }
    }
  }

  /** Returns a pod with its status, whose containers run and whose agent has ended. */
  private ObjectNode runWithoutAgent(Cri cri) throws CriFailure, InterruptedException {
    var statuses = new LinkedBlockingQueue<ObjectNode>();
    try (var node = node(cri, (_, report) -> statuses.add(report.status().tree()))) {
      node.podChanged(Optional.empty(), Optional.of(Pod.of(pod(1))));
      var status = next(statuses);
      while (!status.path("phase").asText().equals("Running")) {
        status = next(statuses);
      }
      return pod(1).set("status", status);
    }
  }

  @Test
  void a_sandbox_that_dies_while_it_is_adopted_is_replaced() throws Exception {
    var statuses = new LinkedBlockingQueue<ObjectNode>();
    try (var runtime = new FakeRuntime(directory.resolve("cri.sock"), 1, 0);
        var cri = Cri.open(directory.resolve("cri.sock"))) {
      var pod = runWithoutAgent(cri);
      var former = runtime.running();
      var held = runtime.holdSandboxStatus();
      try (var node = node(cri, (_, report) -> statuses.add(report.status().tree()))) {
        node.podChanged(Optional.empty(), Optional.of(Pod.of(pod)));
        var lateStatus = held.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        runtime.loseSandboxes();
        awaitEventWith("SandboxChanged");
        lateStatus.run();
        assertRunsWithNewAddress(pod, former, statuses);
      }
    }
  }

  @Test
  void a_sandbox_that_was_stopped_since_the_agent_started_is_not_adopted() throws Exception {
    var statuses = new LinkedBlockingQueue<ObjectNode>();
    try (var runtime = new FakeRuntime(directory.resolve("cri.sock"), 1, 0);
        var cri = Cri.open(directory.resolve("cri.sock"))) {
      var pod = runWithoutAgent(cri);
      var former = runtime.running();
      try (var node = node(cri, (_, report) -> statuses.add(report.status().tree()))) {
        cri.sandboxes().stop(cri.sandboxes().list().getFirst().getId());
        node.podChanged(Optional.empty(), Optional.of(Pod.of(pod(1))));
        assertRunsWithNewAddress(pod, former, statuses);
      }
    }
  }

  @Test
  void containers_whose_start_the_runtime_lost_in_a_power_cut_run_again() throws Exception {
    var statuses = new LinkedBlockingQueue<ObjectNode>();
    try (var runtime = new FakeRuntime(directory.resolve("cri.sock"), 1, 0);
        var cri = Cri.open(directory.resolve("cri.sock"))) {
      var pod = runWithoutAgent(cri);
      var former = runtime.running();
      runtime.forgetStarts();
      try (var node = node(cri, (_, report) -> statuses.add(report.status().tree()))) {
        node.podChanged(Optional.empty(), Optional.of(Pod.of(pod)));
        assertRunsWithNewAddress(pod, former, statuses);
      }
    }
  }

  private static void assertRunsWithNewAddress(ObjectNode pod, List<String> former, BlockingQueue<ObjectNode> statuses)
      throws InterruptedException {
    var status = until(statuses, each -> isOfAnother(each, former));
    assertNotEquals(pod.at("/status/podIP").asText(), status.required("podIP").asText());
  }

  @Test
  void a_pod_with_an_address_of_a_former_network_gets_a_new_sandbox() throws Exception {
    try (var _ = new FakeRuntime(directory.resolve("cri.sock"), 1, 0);
        var cri = Cri.open(directory.resolve("cri.sock")); var node = node(cri)) {
      node.podChanged(Optional.empty(), Optional.of(Pod.of(pod(1))));
      await(List.of(pod(1)), "Running");
      node.leaveNetworks(List.of("10.0.0.0/24"));
      String event;
      do {
        event = events.poll(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        assertNotNull(event);
      } while (!event.contains("SandboxChanged"));
    }
  }

  @Test
  void what_the_runtime_fails_to_stop_or_remove_is_reported_and_tried_again() throws Exception {
    try (var runtime = new FakeRuntime(directory.resolve("cri.sock"), 1, 0);
        var cri = Cri.open(directory.resolve("cri.sock")); var node = node(cri)) {
      var pod = pod(1);
      pod.withArray("/spec/containers").remove(1);
      node.podChanged(Optional.empty(), Optional.of(Pod.of(pod)));
      await(List.of(pod), "Running");
      runtime.breakStop(true);
      runtime.breakPlugin(true);
      var deleted = pod.deepCopy();
      deleted.withObject("/metadata").put("deletionTimestamp", "2026-12-21T20:00:00Z");
      node.podChanged(Optional.of(Pod.of(pod)), Optional.of(Pod.of(deleted)));
      assertEquals("spec.containers{a} FailedKillPod: Failed to stop container: rpc error: code = Unknown desc = failed"
          + " to kill", awaitEventWith("FailedKillPod"));
      runtime.breakStop(false);
      awaitEventWith("FailedKillPod: Failed to remove pod sandbox");
      assertEquals(List.of(), runtime.running());
      runtime.breakPlugin(false);
      assertEquals("", runtime.awaitEmpty(PATIENCE));
    }
  }

  @Test
  void after_a_reboot_exit_codes_are_read_before_the_old_sandbox_is_removed() throws Exception {
    var pod = pod(1);
    pod.withObject("/spec").put("restartPolicy", "Never");
    pod.withArray("/spec/containers").remove(1);
    var statuses = new LinkedBlockingQueue<ObjectNode>();
    try (var runtime = new FakeRuntime(directory.resolve("cri.sock"), 1, 0);
        var cri = Cri.open(directory.resolve("cri.sock"))) {
      var reported = pod.deepCopy();
      try (var node = node(cri, (_, report) -> statuses.add(report.status().tree()))) {
        node.podChanged(Optional.empty(), Optional.of(Pod.of(pod)));
        reported.set("status", until(statuses, "/containerStatuses/0/state/running"));
      }
      runtime.loseSandboxes();
      runtime.breakStop(true); // delays the reading of the exit code
      try (var node = node(cri, (_, report) -> statuses.add(report.status().tree()))) {
        node.podChanged(Optional.empty(), Optional.of(Pod.of(reported)));
        node.markSynced();
        var ended = "/containerStatuses/0/state/terminated";
        assertEquals(1, until(statuses, ended).at(ended + "/exitCode").asInt());
        assertEquals("", runtime.awaitEmpty(PATIENCE));
      }
    }
  }

  @Test
  void exit_codes_are_read_before_a_dead_sandbox_is_removed() throws Exception {
    var pod = pod(1);
    pod.withObject("/spec").put("restartPolicy", "Never");
    pod.withArray("/spec/containers").remove(1);
    var statuses = new LinkedBlockingQueue<ObjectNode>();
    try (var runtime = new FakeRuntime(directory.resolve("cri.sock"), 1, 0);
        var cri = Cri.open(directory.resolve("cri.sock"));
        var node = node(cri, (_, report) -> statuses.add(report.status().tree()))) {
      node.podChanged(Optional.empty(), Optional.of(Pod.of(pod)));
      until(statuses, "/containerStatuses/0/state/running");
      runtime.breakStop(true); // the container ends only with its sandbox
      runtime.killPauseContainers();
      var ended = "/containerStatuses/0/state/terminated";
      assertEquals(1, until(statuses, ended).at(ended + "/exitCode").asInt());
      assertEquals("", runtime.awaitEmpty(PATIENCE));
    }
  }

  @Test
  void a_pod_pulls_four_images_at_a_time_and_delays_no_other_pod() throws Exception {
    var large = pod(1);
    var containers = large.withObject("/spec").putArray("containers");
    IntStream.range(0, 40).forEach(i -> containers.addObject().put("name", "c" + i).put("image", "unanswered:" + i)
        .put("imagePullPolicy", "IfNotPresent"));
    try (var runtime = new FakeRuntime(directory.resolve("cri.sock"), 1, 0);
        var cri = Cri.open(directory.resolve("cri.sock")); var node = node(cri)) {
      node.podChanged(Optional.empty(), Optional.of(Pod.of(large)));
      runtime.awaitCommands(4, PATIENCE);
      node.podChanged(Optional.empty(), Optional.of(Pod.of(pod(2))));
      awaitEventWith("Started container b");
      assertEquals(4, runtime.awaitCommands(0, PATIENCE).size());
    }
  }

  @Test
  void a_restart_needs_no_credentials_for_the_image_that_a_volume_had() throws Exception {
    var pod = pod(1);
    pod.withObject("/spec").put("restartPolicy", "Always");
    pod.withArray("/spec/containers").remove(1);
    pod.withArray("/spec/volumes").add(FakeApi.json("{'name': 'v', 'image': {'reference': 'data'}}"));
    pod.withArray("/spec/containers/0/volumeMounts").add(FakeApi.json("{'name': 'v', 'mountPath': '/v'}"));
    try (var runtime = new FakeRuntime(directory.resolve("cri.sock"), 1, 0);
        var cri = Cri.open(directory.resolve("cri.sock")); var node = node(cri)) {
      node.podChanged(Optional.empty(), Optional.of(Pod.of(pod)));
      awaitEventWith("Started container a");
      // The marker of a pull with credentials closes the image to all pods.
      Files.writeString(Files.createDirectories(settings().pullRecords().resolve("pulling")).resolve("m"), "data\n");
      runtime.endOne();
      awaitEventWith("Started container a");
    }
  }
}
