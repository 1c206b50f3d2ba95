package dev.keelson.orchestrator.scheduler.plugin.device;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.scheduler.Given;
import dev.keelson.orchestrator.scheduler.explain.Explainer;
import dev.keelson.orchestrator.scheduler.snapshot.PodInfo;
import dev.keelson.orchestrator.scheduler.snapshot.PodsOnly;
import dev.keelson.orchestrator.scheduler.snapshot.Snapshot;
import dev.keelson.orchestrator.scheduler.snapshot.device.DeviceObjects;
import dev.keelson.orchestrator.scheduler.snapshot.device.Inventory;
import dev.keelson.orchestrator.scheduler.snapshot.device.Selectors;
import dev.keelson.orchestrator.scheduler.snapshot.read.PodReader;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.types.resource.v1.AllocationResult;
import dev.keelson.orchestrator.types.resource.v1.DeviceClass;
import dev.keelson.orchestrator.types.resource.v1.ResourceClaim;
import dev.keelson.orchestrator.types.resource.v1.ResourceSlice;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class DynamicResourcesTest {
  private static final String NONE = "0/2 nodes are available: ";
  private static final String TOO_FEW = NONE + "2 cannot allocate all claims.";
  private static final PodInfo POD = Given.pod("p", "", "resourceClaims: [{name: c, resourceClaimName: claim}]");

  private final World world = new World();
  private final Snapshot snapshot =
      Given.snapshot(List.of(Given.node("n1", "labels=rack: a"), Given.node("n2", "labels=rack: b")), world);

  private static final class World extends PodsOnly implements DeviceObjects {
    final List<ObjectNode> slices = new ArrayList<>();
    final List<JsonNode> allocations = new ArrayList<>();
    final Selectors selectors = new Selectors();
    Optional<ObjectNode> claim = Optional.empty();
    Instant now = Instant.EPOCH;
    Duration tick = Duration.ZERO;

    @Override
    public Optional<DeviceObjects> devices() {
      return Optional.of(this);
    }

    @Override
    public Optional<ResourceClaim> resourceClaim(String namespace, String name) {
      return claim.filter(_ -> name.equals("claim")).map(ResourceClaim::of);
    }

    @Override
    public boolean isBeingAllocated(ResourceClaim other) {
      return false;
    }

    @Override
    public List<AllocationResult> allocations() {
      return allocations.stream().map(AllocationResult::of).toList();
    }

    @Override
    public List<DeviceClass> classes() {
      return List.of(DeviceClass.of(Yaml.object("""
          {metadata: {name: gpu}, spec: {selectors: [{cel: {expression: 'device.driver == "gpu.example"'}}],
           extendedResourceName: example.com/gpu, config: [{opaque: {driver: gpu.example, parameters: {a: 1}}}]}}""")));
    }

    @Override
    public Inventory inventory() {
      return new Inventory(ResourceSlice.TYPE.views(slices));
    }

    @Override
    public Selectors selectors() {
      return selectors;
    }

    @Override
    public InstantSource clock() {
      return () -> now = now.plus(tick);
    }
  }

  private void slice(String pool, int generation, int count, String spec) {
    world.slices.add(Yaml.object("""
        {metadata: {name: s%d}, spec: {driver: gpu.example, pool: {name: %s, generation: %d, resourceSliceCount: %d},
         %s}}""".formatted(world.slices.size(), pool, generation, count, spec)));
  }

  private void devices(String node, String devices) {
    slice(node, 1, 1, "nodeName: " + node + ", devices: [" + devices + "]");
  }

  private static String request(String name, String more) {
    return "{name: " + name + ", exactly: {deviceClassName: gpu, " + more + "}}";
  }

  private static String selector(String expression) {
    return "selectors: [{cel: {expression: \"device.attributes['gpu.example']." + expression + "\"}}]";
  }

  private String one(String more) {
    return allocate("requests: [" + request("r", more) + "]");
  }

  /** Schedules the pod with a new claim, and keeps the allocation. Returns the node and devices, or why it waits. */
  private String allocate(String devices) {
    world.claim = Optional.of(Yaml.object("{metadata: {name: claim, uid: u" + world.allocations.size()
        + "}, spec: {devices: {" + devices + "}}}"));
    var outcome = Given.outcome(POD, snapshot);
    return snapshot.node(outcome).map(node -> {
      world.allocations.add(
          PodClaims.reservations(POD, world, node.facts()).orElseThrow().getFirst().allocation().orElseThrow().json());
      return outcome + " " + String.join(",", last().findValuesAsText("device"));
    }).orElse(outcome);
  }

  private JsonNode last() {
    return world.allocations.getLast();
  }

  @Test
  void a_device_is_allocated_once_except_for_admin_access() {
    devices("n2", "{name: a, attributes: {big: {bool: false}}}, {name: b, attributes: {big: {bool: true}}}");
    assertEquals("n2 a,b", one("allocationMode: All, adminAccess: true"));
    assertEquals("n2 b", one(selector("big")));
    assertEquals(TOO_FEW, one("allocationMode: All"));
    assertEquals(TOO_FEW, one("count: 2"));
    assertEquals("n2 a", one("count: 1"));
    assertEquals(TOO_FEW, one("count: 1"));
    assertEquals("n2 a,b", one("count: 2, adminAccess: true"));
  }

  @Test
  void a_search_ends_at_the_filter_timeout() {
    devices("n1", "{name: a}, {name: b}, {name: c}");
    world.tick = Duration.ofSeconds(4);
    assertEquals(NONE + "1 cannot allocate all claims, 1 timed out trying to allocate devices.", one("count: 3"));
    var withoutTimeout = new PodClaims(POD, world, Duration.ZERO);
    assertEquals(Optional.empty(), withoutTimeout.objection(snapshot.node("n1").orElseThrow().facts()));
  }

  @Test
  void the_search_backtracks_to_meet_constraints() {
    devices("n1", """
        {name: a, attributes: {numa: {int: 0}}}, {name: b, attributes: {gpu.example/numa: {int: 1}}}, {name: c},
        {name: d, attributes: {numa: {int: 1}}}, {name: e, attributes: {numa: {int: 0}}},
        {name: f, attributes: {numa: {int: 1}}}, {name: g, attributes: {numa: {int: 2}}}""");
    var requests = "requests: [" + request("r", "count: 1") + ", " + request("s", "count: %d") + "], constraints: ";
    assertEquals("n1 b,d,f", allocate(requests.formatted(2) + "[{matchAttribute: gpu.example/numa}]"));
    assertEquals("n1 a,g", allocate(requests.formatted(1) + "[{distinctAttribute: gpu.example/numa}]"));
    assertEquals(TOO_FEW, allocate(requests.formatted(1) + "[{matchAttribute: gpu.example/numa}]"));
    assertEquals("n1 c,e", allocate(requests.formatted(1) + "[{matchAttribute: gpu.example/numa, requests: [s]}]"));
  }

  @Test
  void earlier_alternatives_are_preferred_and_get_their_configuration() {
    devices("n1", "{name: a}");
    devices("n2", "{name: a}, {name: b}");
    var claim = """
        requests: [{name: r, firstAvailable: [{name: two, deviceClassName: gpu, count: 2},
          {name: one, deviceClassName: gpu}]}],
        config: [{requests: [r/two], opaque: {parameters: two}}, {requests: [r/one], opaque: {parameters: one}}]""";
    assertEquals("n2 a,b", allocate(claim));
    assertEquals("n1 a", allocate(claim));
    assertEquals(Yaml.node("""
        devices:
          results: [{request: r/one, driver: gpu.example, pool: n1, device: a}]
          config:
          - {source: FromClass, requests: [r/one], opaque: {driver: gpu.example, parameters: {a: 1}}}
          - {source: FromClaim, requests: [r/one], opaque: {parameters: one}}
        nodeSelector: {nodeSelectorTerms: [{matchFields: [{key: metadata.name, operator: In, values: [n1]}]}]}
        """), last());
  }

  @Test
  void only_the_complete_newest_generation_of_a_pool_is_used() {
    slice("p", 1, 1, "nodeName: n1, devices: [{name: old}]");
    slice("p", 2, 2, "nodeName: n1, devices: [{name: a}]");
    assertEquals(NONE + "1 cannot allocate all claims, 1 cannot allocate all claims: a resource pool is incomplete or"
        + " invalid.", one("count: 1"));
    slice("p", 2, 2, "nodeName: n1, devices: [{name: b}]");
    slice("twice", 1, 2, "nodeName: n1, devices: [{name: c}]");
    slice("twice", 1, 2, "nodeName: n1, devices: [{name: c}]");
    assertTrue(one("allocationMode: All").contains("resource pool gpu.example/twice is currently invalid"));
    assertEquals("n1 a,b", one("count: 2"));
  }

  @Test
  void a_slice_of_another_node_does_not_hide_the_devices_of_a_pool() {
    slice("p", 1, 1, "nodeName: n1, devices: [{name: a}]");
    slice("p", 9, 2, "nodeName: n2, devices: [{name: a}]");
    assertEquals("n1 a", one("count: 1"));
  }

  @Test
  void an_allocation_is_available_where_all_its_devices_are() {
    var rack = "{nodeSelectorTerms: [{matchExpressions: [{key: rack, operator: In, values: [b]}]}]}";
    slice("p", 1, 1, "perDeviceNodeSelection: true, devices: [{name: a, allNodes: true}, {name: b, nodeSelector: "
        + rack + "}]");
    assertEquals("n2 a,b", one("count: 2"));
    assertEquals(Yaml.node(rack), last().path("nodeSelector"));
    world.claim.orElseThrow().putObject("status").set("allocation", last());
    assertEquals("n2", Given.outcome(POD, snapshot));
    world.allocations.clear();
    assertTrue(one("count: 1").endsWith(" a"));
    assertFalse(last().has("nodeSelector"));
  }

  @Test
  void partitions_share_the_counters_of_their_pool() {
    var part = "{name: %s, consumesCounters: [{counterSet: card, counters: {memory: {value: %dGi}}}]}";
    slice("p", 1, 2, "nodeName: n1, sharedCounters: [{name: card, counters: {memory: {value: 8Gi}}}]");
    slice("p", 1, 2, "nodeName: n1, devices: [" + String.join(", ",
        part.formatted("whole", 8), part.formatted("left", 4), part.formatted("right", 4)) + "]");
    assertEquals("n1 left,right", one("count: 2"));
    assertEquals(TOO_FEW, one("count: 1"));
  }

  @Test
  void a_shareable_device_is_allocated_until_its_capacity_is_used() {
    devices("n1", """
        {name: a, allowMultipleAllocations: true, capacity: {bandwidth: {value: '10',
         requestPolicy: {default: '2', validRange: {min: '2', step: '2', max: '6'}}}}}""");
    assertEquals(TOO_FEW, one("capacity: {requests: {bandwidth: '7'}}"));
    assertEquals(TOO_FEW, one("capacity: {requests: {other: '1'}}"));
    assertEquals("n1 a", one("capacity: {requests: {bandwidth: '5'}}"));
    assertEquals("6", last().findPath("bandwidth").asText());
    assertEquals("n1 a", one("count: 1"));
    assertNotEquals(world.allocations.getFirst().findPath("shareID"), last().findPath("shareID"));
    assertEquals(TOO_FEW, one("capacity: {requests: {bandwidth: '3'}}"));
    assertEquals("n1 a", one("count: 1"));
  }

  @Test
  void a_tainted_device_needs_a_toleration() {
    devices("n1", "{name: a, taints: [{key: hot, value: very, effect: NoSchedule}, {key: note, effect: None}]}");
    assertEquals(TOO_FEW, one("tolerations: [{key: hot, operator: Equal, value: slightly}]"));
    assertEquals("n1 a", one("tolerations: [{key: hot, operator: Exists}]"));
  }

  @Test
  void a_pod_that_waits_is_told_why() {
    assertEquals(NONE + "could not find ResourceClaim \"default/claim\".", Given.outcome(POD, snapshot));
    assertEquals("No node can run this pod: a device claim is not ready",
        Explainer.inFull(POD, snapshot, Given.USUAL).headline());
    assertEquals(NONE + "pod \"default/q\": ResourceClaim not created yet.",
        Given.outcome(Given.pod("q", "", "resourceClaims: [{name: c, resourceClaimTemplateName: t}]"), snapshot));
    assertEquals(NONE + "request r: device class other does not exist.",
        allocate("requests: [{name: r, exactly: {deviceClassName: other}}]"));
    assertEquals(TOO_FEW, Given.outcome(Given.pod("q", "example.com/gpu: 1", ""), snapshot));
    devices("n1", "{name: a}");
    assertTrue(one(selector("missing")).contains("1 request r: selector #0: CEL runtime error: "));
    assertEquals(TOO_FEW, one("count: 2"));
    assertEquals("No node can run this pod: not enough free devices",
        Explainer.inFull(POD, snapshot, Given.USUAL).headline());
  }

  @Test
  void a_class_provides_an_extended_resource_under_both_of_its_names() {
    devices("n2", "{name: a}, {name: b}");
    assertEquals("n2", Given.outcome(Given.pod("q", "example.com/gpu: 2", ""), snapshot));
    assertEquals(TOO_FEW,
        Given.outcome(Given.pod("q", "example.com/gpu: 2, deviceclass.resource.kubernetes.io/gpu: 1", ""), snapshot));
    assertTrue(Given.outcome(Given.pod("q", "example.com/nic: 1", ""), snapshot).contains("Insufficient example.com"));
  }

  @Test
  void init_containers_use_the_extended_resources_of_later_containers() {
    var pod = PodReader.read(Pod.of(Yaml.object("""
        metadata: {namespace: shop, name: p, uid: u}
        spec:
          initContainers:
          - {name: sidecar, restartPolicy: Always, resources: {requests: {example.com/gpu: 1}}}
          - {name: init, resources: {requests: {example.com/gpu: 3}}}
          containers: [{name: main, resources: {requests: {example.com/gpu: 2, example.com/nic: 1}}}]""")));
    var claim = ExtendedClaim.of(pod, ExtendedClaim.classes(pod, world)).orElseThrow();
    assertEquals(List.of("2", "1", "1"), claim.object().json().findValuesAsText("count"));
    assertEquals(List.of("main", "init", "init", "sidecar"), claim.mappings().json().findValuesAsText("containerName"));
    assertEquals(
        List.of("container-2-request-0", "container-2-request-0", "container-1-request-1", "container-0-request-2"),
        claim.mappings().json().findValuesAsText("requestName"));
  }

  @Test
  void the_search_is_bounded() {
    devices("n1", IntStream.range(0, 62).mapToObj(i -> "{name: d" + i + ", attributes: {numa: {int: " + i % 2 + "}}}")
        .collect(Collectors.joining(", ")));
    assertTrue(allocate("requests: [" + request("r", "count: 32") + "], constraints: [{matchAttribute:"
        + " gpu.example/numa}]").contains("gave up searching"));
  }
}
