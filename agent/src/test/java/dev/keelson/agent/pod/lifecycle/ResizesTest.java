package dev.keelson.agent.pod.lifecycle;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.admission.ResizeChecks;
import dev.keelson.agent.pod.Action;
import dev.keelson.agent.pod.ContainerExit;
import dev.keelson.agent.pod.Instance;
import dev.keelson.agent.pod.PodRun;
import dev.keelson.agent.pod.Signal;
import dev.keelson.agent.pod.environment.FakeApi;
import dev.keelson.agent.pod.resize.PendingResize;
import dev.keelson.agent.pod.resize.ResizePlan;
import dev.keelson.agent.pod.resize.ResizeResult;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Resizes on a node with 4 CPUs, whose containers start and stop at once. */
final class ResizesTest {
  private static final ObjectNode NODE = FakeApi.json("{'status': {'allocatable': {'cpu': '4', 'pods': '9'}}}");

  private final Timers timers = new Timers(Instant.EPOCH);
  private final Map<String, ObjectNode> api = new LinkedHashMap<>();
  private final List<String> events = new ArrayList<>();

  /** What the runtime was asked to do. */
  private final List<String> asked = new ArrayList<>();

  private Optional<String> error = Optional.empty();
  private PodLifecycle<TestPod> lifecycle = agent();

  private static final class TestPod extends TrackedPod {
    TestPod(Pod pod, PodRun run) {
      super(pod, run);
    }
  }

  private final class InstantRuntime implements PodRuntime<TestPod> {
    private final BiConsumer<TestPod, Signal> signals;

    InstantRuntime(BiConsumer<TestPod, Signal> signals) {
      this.signals = signals;
    }

    @Override
    public Optional<TestPod> track(Pod pod, PodRun run) {
      return Optional.of(new TestPod(pod, run));
    }

    @Override
    public void adopt(TestPod pod) {}

    @Override
    public void act(TestPod pod, Action action) {
      switch (action) {
        case Action.CreateSandbox _ -> answer(pod, new Signal.SandboxCreated(List.of("10.0.0.7")));
        case Action.PullImage(var container) -> answer(pod, new Signal.ImagePulled(container.name(), Optional.empty()));
        case Action.StartContainer(var container, _) -> {
          asked.add("start " + container.name() + " "
              + container.definition().json().at("/resources/requests/cpu").asText());
          answer(pod, new Signal.Started(container.name(), new Instance("id", "i", "digest")));
        }
        case Action.StopContainer(var container, _) ->
            answer(pod, new Signal.Exited(container.name(), ContainerExit.of(0)));
        case Action.RecordEvent event when event.message().contains("resize") ->
            events.add(event.reason() + " " + event.message());
        default -> { }
      }
    }

    private void answer(TestPod pod, Signal signal) {
      timers.after(Duration.ZERO, () -> signals.accept(pod, signal));
    }

    @Override
    public Optional<PendingResize> admitResize(TestPod pod, Pod resized) {
      var others = lifecycle.pods().stream().filter(other -> !other.equals(pod) && !other.run().hasEnded());
      return ResizeChecks.refusal(Node.of(NODE), others.map(TestPod::pod).toList(), pod.pod(), resized);
    }

    @Override
    public void resize(TestPod pod, ResizePlan plan, Consumer<ResizeResult> done) {
      asked.add("resize " + plan.containers().keySet().stream().sorted().toList());
      var result = new ResizeResult(error.isEmpty() ? plan.containers().keySet() : Set.of(), error);
      timers.after(Duration.ZERO, () -> done.accept(result));
    }

    @Override
    public void podUpdated(TestPod pod) {}

    @Override
    public void podDeleted(TestPod pod) {}

    @Override
    public void syncFailed(Pod pod, RuntimeException cause) {
      throw cause;
    }

    @Override
    public List<String> hostAddresses(TestPod pod) {
      return List.of("10.0.0.1");
    }
  }

  private PodLifecycle<TestPod> agent() {
    return new PodLifecycle<>(timers, InstantRuntime::new, (key, report) -> {
      var status = report.status().tree().deepCopy();
      status.withArrayProperty("conditions").removeIf(each -> each.has("$patch"));
      var pod = pod(key.name()).deepCopy();
      pod.set("status", status);
      api.put(key.name(), pod);
    });
  }

  @BeforeEach
  void knowAllPods() {
    lifecycle.markSynced();
  }

  private ObjectNode pod(String name) {
    return requireNonNull(api.get(name));
  }

  private void after(int seconds) {
    var now = timers.now().plusSeconds(seconds);
    for (int round = 0; round < 5; round++) {
      timers.advance(now);
      lifecycle.flush();
    }
  }

  private void store(ObjectNode pod) {
    api.put(Metadata.name(pod), pod);
    lifecycle.podChanged(Optional.empty(), Optional.of(Pod.of(pod)));
    after(0);
  }

  private void create(String name, String spec) {
    store(FakeApi.json(("{'metadata': {'name': '%1$s', 'namespace': 'ns', 'uid': '%1$s', 'generation': 1},"
        + " 'spec': %2$s}").formatted(name, spec)));
    asked.clear();
  }

  private void create(String name, int cpus, String policy) {
    create(name, ("{'containers': [{'name': 'c', 'image': 'i', 'resources': {'requests': {'cpu': '%d'}},"
        + " 'resizePolicy': [{'resourceName': 'cpu', 'restartPolicy': '%s'}]}]}").formatted(cpus, policy));
  }

  private void create(String name, int cpus) {
    create(name, cpus, "NotRequired");
  }

  private ObjectNode changed(String name, String amounts, int cpus) {
    var pod = pod(name).deepCopy();
    pod.withObject(amounts).put("cpu", Integer.toString(cpus));
    pod.withObject("/metadata").put("generation", pod.at("/metadata/generation").asLong() + 1);
    return pod;
  }

  private void resize(String name, int cpus) {
    store(changed(name, "/spec/containers/0/resources/requests", cpus));
  }

  private void delete(String name) {
    lifecycle.podChanged(Optional.of(Pod.of(requireNonNull(api.remove(name)))), Optional.empty());
    after(0);
  }

  /** The new agent gets the pods one by one. */
  private void restartAgent() {
    lifecycle = agent();
    List.copyOf(api.values()).forEach(this::store);
    lifecycle.markSynced();
    after(0);
  }

  /** Allocated and actuated CPUs, and the conditions of the resize with their generations. */
  private String shown(String name) {
    var status = pod(name).path("status");
    return status.at("/containerStatuses/0/allocatedResources/cpu").asText() + " "
        + status.at("/containerStatuses/0/resources/requests/cpu").asText()
        + status.path("conditions").valueStream().filter(each -> each.path("type").asText().contains("Resize"))
            .map(each -> " " + each.path("reason").asText("InProgress") + "@" + each.path("observedGeneration") + ": "
                + each.path("message").asText("")).collect(Collectors.joining());
  }

  @Test
  void a_size_that_fits_is_applied_in_place() {
    create("p", 1);
    resize("p", 2);
    assertEquals("2 2", shown("p"));
    assertEquals(List.of("resize [c]"), asked);
    var summary = "{\"containers\":[{\"name\":\"c\",\"resources\":{\"requests\":{\"cpu\":\"2\"}}}],\"generation\":2}";
    assertEquals(List.of("ResizeStarted Pod resize started: " + summary,
        "ResizeCompleted Pod resize completed: " + summary), events);
    assertEquals(List.of("2", "2", "2", "2", "2", "2"), pod("p").findValuesAsText("observedGeneration"));
  }

  @Test
  void a_container_restarts_if_its_policy_says_so() {
    create("p", 1, "RestartContainer");
    resize("p", 2);
    assertEquals("2 2", shown("p"));
    assertEquals(List.of("start c 2", "resize []"), asked);
    assertTrue(events.contains("Killing Container c resize requires restart"), events::toString);
  }

  @Test
  void a_size_beyond_the_node_is_infeasible_until_it_is_taken_back() {
    create("p", 1);
    resize("p", 5);
    assertEquals("1 1 Infeasible@2: Node didn't have enough capacity: cpu, requested: 5000, capacity: 4000",
        shown("p"));
    resize("p", 1);
    assertEquals("1 1", shown("p"));
    assertEquals(List.of(), asked);
  }

  @Test
  void deferred_resizes_get_room_in_the_order_of_priority() {
    create("low", 1);
    create("high", "{'priority': 9, 'containers': [{'name': 'c', 'resources': {'requests': {'cpu': '1'}}}]}");
    create("other", 2);
    resize("low", 2);
    resize("high", 2);
    assertEquals("1 1 Deferred@2: Node didn't have enough resource: cpu, requested: 2000, used: 3000, capacity: 4000",
        shown("low"));
    resize("other", 1);
    assertEquals("2 2", shown("high"));
    assertTrue(shown("low").startsWith("1 1 Deferred"));
    delete("other");
    assertEquals("2 2", shown("low"));
    assertEquals(2, events.stream().filter(each -> each.startsWith("ResizeDeferred")).count());
  }

  @Test
  void neither_a_new_agent_nor_a_new_container_gets_a_deferred_size() {
    create("p", 1);
    create("other", 3);
    resize("p", 2);
    var deferred = shown("p");
    restartAgent();
    assertEquals(deferred, shown("p"));

    lifecycle.pods().stream().filter(pod -> pod.uid().equals("p"))
        .forEach(pod -> lifecycle.handle(pod, new Signal.Exited("c", ContainerExit.of(1))));
    after(0);
    assertEquals(List.of("start c 1"), asked);
    delete("other");
    assertEquals("2 2", shown("p"));
  }

  @Test
  void a_resize_while_no_agent_ran_is_carried_out() {
    create("p", 1, "RestartContainer");
    restartAgent();
    assertEquals(List.of(), asked);
    api.put("p", changed("p", "/spec/containers/0/resources/requests", 2));
    restartAgent();
    assertEquals("2 2", shown("p"));
    assertEquals(List.of("start c 2", "resize []"), asked);
  }

  @Test
  void a_failed_resize_is_tried_again_also_by_the_next_agent() {
    create("p", 1);
    error = Optional.of("no");
    resize("p", 2);
    assertEquals("2 1 Error@2: no", shown("p"));
    assertEquals(1, asked.size());
    after(1);
    assertEquals(2, asked.size());
    restartAgent();
    assertEquals("2 1 Error@2: no", shown("p"));
    error = Optional.empty();
    after(1);
    assertEquals("2 2", shown("p"));
  }

  @Test
  void a_failed_resize_that_is_taken_back_restores_the_containers() {
    create("p", 1);
    error = Optional.of("no");
    resize("p", 2);
    error = Optional.empty();
    resize("p", 1);
    assertEquals("1 1", shown("p"));
    assertEquals(List.of("resize [c]", "resize [c]"), asked);
  }

  @Test
  void a_pod_level_limit_resizes_the_containers_that_have_none() {
    create("p", "{'resources': {'requests': {'cpu': '1'}, 'limits': {'cpu': '2'}}, 'initContainers': [{'name': 's',"
        + " 'restartPolicy': 'Always'}], 'containers': [{'name': 'c'}, {'name': 'd', 'resources': {'limits':"
        + " {'cpu': '1'}}}]}");
    store(changed("p", "/spec/resources/limits", 3));
    assertEquals(List.of("resize [c, s]"), asked);

    store(changed("p", "/spec/resources/requests", 5));
    restartAgent();
    assertEquals(FakeApi.json("{'limits': {'cpu': '3'}, 'requests': {'cpu': '1'}}"), pod("p").at("/status/resources"));
    assertEquals(FakeApi.json("{'cpu': '1'}"), pod("p").at("/status/allocatedResources"));
    assertEquals(FakeApi.json("{}"), pod("p").at("/status/containerStatuses/0/resources"));
  }
}
