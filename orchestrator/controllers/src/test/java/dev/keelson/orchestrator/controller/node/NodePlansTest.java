package dev.keelson.orchestrator.controller.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.informer.Indexer;
import dev.keelson.orchestrator.client.informer.Lister;
import dev.keelson.orchestrator.controller.node.EvictionPlan.Stay;
import dev.keelson.orchestrator.controller.node.NodeTaintPlan.Eviction;
import dev.keelson.orchestrator.controller.node.ZoneStates.Health;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.ApiObject;
import dev.keelson.orchestrator.types.ObjectType;
import dev.keelson.orchestrator.types.coordination.v1.Lease;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import dev.keelson.orchestrator.view.View;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class NodePlansTest {
  private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");

  private static Node node(String conditions, String spec) {
    return Node.of(Yaml.object("""
        metadata: {name: n, creationTimestamp: '2026-01-01T11:00:00Z'}
        spec: {%s}
        status: {conditions: [%s]}
        """.formatted(spec, conditions)));
  }

  private static Node ready(String status) {
    return node("{type: Ready, status: '" + status + "', lastHeartbeatTime: '2026-01-01T11:59:00Z'}", "");
  }

  private static String taints(Node node, Eviction eviction) {
    return NodeTaintPlan.taints(node, eviction, NOW).stream()
        .map(taint -> taint.key().replace("node.kubernetes.io/", "") + ":" + taint.effect())
        .collect(Collectors.joining(" "));
  }

  @ParameterizedTest
  @CsvSource({
      "True, ''",
      "False, not-ready:NoSchedule not-ready:NoExecute",
      "Unknown, unreachable:NoSchedule unreachable:NoExecute"})
  void a_node_is_tainted_as_ready_as_it_is(String status, String taints) {
    assertEquals(taints, taints(ready(status), Eviction.BEGIN));
  }

  @Test
  void new_pods_avoid_a_node_while_its_disk_or_runtime_hangs() {
    var conditions = "{type: Ready, status: 'True'}, {type: SelfTestFailed, status: '%s'}";
    assertEquals("keelson.dev/stalled:PreferNoSchedule", taints(node(conditions.formatted("True"), ""), Eviction.STOP));
    assertEquals("", taints(node(conditions.formatted("False"),
        "taints: [{key: keelson.dev/stalled, effect: PreferNoSchedule}]"), Eviction.STOP));
  }

  @Test
  void pods_are_sent_away_only_when_that_is_allowed() {
    assertEquals("unreachable:NoSchedule", taints(ready("Unknown"), Eviction.CONTINUE));
    var evicting = node("{type: Ready, status: Unknown}",
        "taints: [{key: node.kubernetes.io/not-ready, effect: NoExecute, timeAdded: '2026-01-01T11:00:00Z'}]");
    assertEquals("unreachable:NoSchedule unreachable:NoExecute", taints(evicting, Eviction.CONTINUE));
    assertEquals("unreachable:NoSchedule", taints(evicting, Eviction.STOP));
  }

  @Test
  void conditions_and_a_cordon_keep_new_pods_away_and_other_taints_stay() {
    var node = node("{type: MemoryPressure, status: 'True'}, {type: DiskPressure, status: 'False'},"
        + "{type: Ready, status: 'True'}", "unschedulable: true, taints: [{key: mine, value: v, effect: NoExecute},"
        + " {key: node.kubernetes.io/pid-pressure, effect: NoSchedule}]");
    assertEquals("mine:NoExecute memory-pressure:NoSchedule unschedulable:NoSchedule", taints(node, Eviction.BEGIN));
  }

  @Test
  void a_node_is_silent_when_neither_report_nor_lease_was_seen_to_change() {
    var node = ready("True");
    var first = Heartbeat.observe(Optional.empty(), node, Optional.empty(), NOW);
    assertFalse(first.isSilent(NOW.plusSeconds(50)));
    assertTrue(first.isSilent(NOW.plusSeconds(51)));
    var lease = Optional.of(Lease.of(Yaml.object("spec: {renewTime: '2020-01-01T00:00:00.000000Z'}")));
    var renewed = Heartbeat.observe(Optional.of(first), node, lease, NOW.plusSeconds(40));
    assertFalse(renewed.isSilent(NOW.plusSeconds(90)), "the node's clock does not matter");
    assertEquals(renewed, Heartbeat.observe(Optional.of(renewed), node, lease, NOW.plusSeconds(80)));
  }

  @Test
  void a_node_that_never_reported_has_its_time_since_it_was_made() {
    var received = Heartbeat.observe(Optional.empty(), node("", ""), Optional.empty(), NOW);
    assertTrue(received.isSilent(NOW));
  }

  @Test
  void of_a_silent_node_nothing_is_known_but_what_others_say() {
    var silent =
        NodeHealthPlan.withUnknownConditions(node("{type: Ready, status: 'True', reason: KubeletReady, message: m},"
        + "{type: NetworkUnavailable, status: 'False'}", ""), NOW);
    assertEquals("[{'type':'Ready','status':'Unknown','reason':'NodeStatusUnknown','message':'Kubelet stopped posting"
        + " node status.','lastTransitionTime':'2026-01-01T12:00:00Z'},"
        + "{'type':'NetworkUnavailable','status':'False'},"
        + "{'lastTransitionTime':'2026-01-01T12:00:00Z','type':'MemoryPressure','status':'Unknown',"
        + "'reason':'NodeStatusNeverUpdated','message':'Kubelet never posted node status.',"
        + "'lastHeartbeatTime':'2026-01-01T11:00:00Z'}",
        silent.json().path("status").path("conditions").toString().replace('"', '\'').split(",\\{'lastTransitionTime':'"
            + "2026-01-01T12:00:00Z','type':'DiskPressure'", -1)[0]);
    assertEquals(silent, NodeHealthPlan.withUnknownConditions(silent, NOW.plusSeconds(9)), "it is said once");
  }

  @ParameterizedTest
  @CsvSource({"0, 1, DISRUPTED", "5, 0, HEALTHY", "1, 2, HEALTHY", "2, 3, PARTLY_DISRUPTED", "3, 3, HEALTHY",
      "0, 0, HEALTHY", "45, 55, PARTLY_DISRUPTED", "46, 54, HEALTHY"})
  void a_zone_fares_as_its_nodes_do(int ready, int unready, Health health) {
    assertEquals(health, ZoneStates.health(ready, unready));
  }

  private static ZoneStates zones(int ready, int unready) {
    var nodes = new ArrayList<Node>();
    for (int i = 0; i < ready + unready; i++) {
      nodes.add(ready(i < ready ? "True" : "Unknown"));
    }
    return ZoneStates.count(nodes, node -> node.status().isTrue("Ready"), NOW);
  }

  @Test
  void a_zone_that_is_well_loses_a_node_each_ten_seconds() {
    var pace = new EvictionRateLimiter();
    var down = ready("Unknown");
    assertTrue(pace.tryAcquire(down, zones(5, 2), NOW));
    assertFalse(pace.tryAcquire(down, zones(5, 2), NOW.plusSeconds(9)));
    assertTrue(pace.tryAcquire(down, zones(5, 2), NOW.plusSeconds(10)));
  }

  @Test
  void a_small_zone_that_is_unwell_and_a_cluster_that_is_silent_lose_none() {
    var down = ready("Unknown");
    assertFalse(new EvictionRateLimiter().tryAcquire(down, zones(2, 3), NOW));
    assertTrue(new EvictionRateLimiter().tryAcquire(down, zones(40, 60), NOW), "a large one loses some");
    assertFalse(new EvictionRateLimiter().tryAcquire(down, zones(0, 3), NOW));
    assertTrue(zones(0, 3).areAllDisrupted());
  }

  /** Each node down asks for the zones in each round. */
  @Test
  void all_nodes_are_counted_once_a_round() {
    var counts = new AtomicInteger();
    var nodes = known(Node.TYPE, List.of(ready("True"), ready("Unknown")), counts);
    var heartbeats = new Heartbeats(nodes, known(Lease.TYPE, List.of(), new AtomicInteger()));
    for (int down = 0; down < 1_000; down++) {
      heartbeats.zones(NOW);
    }
    assertEquals(1, counts.get());
    heartbeats.zones(NOW.plus(Limits.MONITOR_PERIOD));
    assertEquals(2, counts.get());
  }

  @Test
  void nodes_are_not_silent_because_nobody_listened() {
    var node = ready("True");
    var heartbeats = new Heartbeats(known(Node.TYPE, List.of(node), new AtomicInteger()),
        known(Lease.TYPE, List.of(), new AtomicInteger()));
    heartbeats.zones(NOW);
    heartbeats.zones(NOW.plusSeconds(3_600));
    assertFalse(heartbeats.isSilent(node, NOW.plusSeconds(3_600)));
    heartbeats.zones(NOW.plusSeconds(3_620));
    heartbeats.zones(NOW.plusSeconds(3_640));
    assertTrue(heartbeats.isSilent(node, NOW.plusSeconds(3_651)));
  }

  private static <T extends ApiObject> Lister<T> known(ObjectType<T> type, List<T> objects, AtomicInteger counts) {
    return new Lister<>(type, new Known(objects.stream().map(View::tree).toList(), counts));
  }

  /** Objects that do not change; counts how often all are asked for. */
  private record Known(List<ObjectNode> objects, AtomicInteger counts) implements Indexer {
    @Override
    public Optional<ObjectNode> get(ObjectKey key) {
      return objects.stream().filter(object -> ObjectKey.of(object).equals(key)).findFirst();
    }

    @Override
    public List<ObjectNode> all() {
      counts.incrementAndGet();
      return objects;
    }

    @Override
    public List<ObjectNode> inNamespace(String namespace) {
      return objects;
    }

    @Override
    public List<ObjectNode> controlledBy(String ownerUid) {
      return List.of();
    }
  }

  private static final String TAINTS = "taints: [{key: a, effect: NoExecute, timeAdded: '2026-01-01T10:00:00Z'},"
      + " {key: b, value: v, effect: NoExecute}, {key: c, effect: NoSchedule}]";

  private static Stay stay(String tolerations) {
    var taints = EvictionPlan.taints(node("", TAINTS));
    var pod = pod(tolerations);
    return EvictionPlan.stay(pod, taints, TaintTimes.of(Optional.empty(), pod, taints, NOW));
  }

  private static Pod pod(String tolerations) {
    return Pod.of(Yaml.object("metadata: {uid: p, creationTimestamp: '2026-01-01T10:00:00Z'}\nspec: {tolerations: ["
        + tolerations + "]}"));
  }

  @Test
  void a_pod_stays_as_long_as_it_tolerates_all_taints() {
    assertEquals(new Stay.Until(NOW), stay(""));
    assertEquals(new Stay.Until(NOW), stay("{key: a, operator: Exists}"));
    assertEquals(new Stay.Forever(), stay("{operator: Exists}"));
    assertEquals(new Stay.Until(NOW.plusSeconds(30)),
        stay("{key: a, operator: Exists, tolerationSeconds: 30}, {key: b, value: v, effect: NoExecute}"));
    assertEquals(new Stay.Until(NOW.plusSeconds(10)), stay("{key: a, operator: Exists, tolerationSeconds: 30},"
        + " {key: b, value: v, tolerationSeconds: 10}"));
    assertEquals(new Stay.Until(NOW), stay("{key: a, operator: Exists}, {key: b, value: w}"));
  }

  @Test
  void a_pod_has_its_time_from_when_we_saw_the_taint() {
    var taints = EvictionPlan.taints(node("", TAINTS));
    var first = TaintTimes.of(Optional.empty(), pod(""), taints.subList(0, 1), NOW);
    var second = TaintTimes.of(Optional.of(first), pod(""), taints, NOW.plusSeconds(60));
    assertEquals(NOW, second.firstSeen(taints.get(0)));
    assertEquals(NOW.plusSeconds(60), second.firstSeen(taints.get(1)));
  }

  @Test
  void a_node_that_was_not_ready_and_is_unreachable_has_been_down_all_the_time() {
    var down = "taints: [{key: node.kubernetes.io/%s, effect: NoExecute}]";
    var notReady = EvictionPlan.taints(node("{type: Ready, status: 'False'}", down.formatted("not-ready")));
    var unreachable = EvictionPlan.taints(node("{type: Ready, status: Unknown}", down.formatted("unreachable")));
    var before = TaintTimes.of(Optional.empty(), pod(""), notReady, NOW);
    var after = TaintTimes.of(Optional.of(before), pod(""), unreachable, NOW.plusSeconds(60));
    assertEquals(NOW, after.firstSeen(unreachable.getFirst()));
  }

  @Test
  void each_node_gets_another_part_of_the_addresses() {
    var set = new CidrSet("10.244.0.0/22", 24);
    set.occupy("10.244.1.0/24");
    assertEquals("10.244.0.0/24", set.cidrOf(set.allocateNext().orElseThrow()));
    assertEquals("10.244.2.0/24", set.cidrOf(set.allocateNext().orElseThrow()));
    assertEquals("10.244.3.0/24", set.cidrOf(set.allocateNext().orElseThrow()));
    assertTrue(set.allocateNext().isEmpty());
    set.occupy("192.168.0.0/24");
    set.release("10.244.1.0/24");
    assertEquals("10.244.1.0/24", set.cidrOf(set.allocateNext().orElseThrow()));
  }

  @Test
  void services_keep_their_addresses_unless_nodes_have_no_others() {
    var set = new CidrSet("10.244.0.0/23", 24);
    assertTrue(set.reserve("10.244.0.0/24"));
    set.release("10.244.0.0/24"); // a node had it before it was reserved
    assertEquals("10.244.1.0/24", set.cidrOf(set.allocateNext().orElseThrow()));
    assertTrue(set.allocateNext().isEmpty());
    var shared = new CidrSet("10.100.0.0/23", 24);
    assertFalse(shared.reserve("10.96.0.0/12"));
    assertEquals("10.100.0.0/24", shared.cidrOf(shared.allocateNext().orElseThrow()));
  }

  @Test
  void parts_of_ipv6_are_given_likewise() {
    var set = new CidrSet("fd00:244::/62", 64);
    set.occupy("fd00:244:0:1::/64");
    set.occupy("10.244.0.0/8");
    assertEquals("fd00:244::/64", set.cidrOf(set.allocateNext().orElseThrow()));
    assertEquals("fd00:244:0:2::/64", set.cidrOf(set.allocateNext().orElseThrow()));
    set.occupy("fd00::/16");
    assertTrue(set.allocateNext().isEmpty());
  }

  @ParameterizedTest
  @ValueSource(strings = {
      "", "10.244.0.0", "10.244.0.0/25", "10.244.0.0/16,fd00:244::/112", "10.244.0.0/16,10.245.0.0/16"})
  void ranges_of_which_nodes_cannot_have_parts_are_refused(String ranges) {
    assertThrows(IllegalArgumentException.class, () -> NodeIpamController.check(ranges, ""));
  }

  /** Nodes keep what they have when the cluster's parts get another size. */
  @Test
  void a_node_with_a_larger_or_smaller_part_shares_it_with_nobody() {
    var set = new CidrSet("10.244.0.0/21", 24);
    set.occupy("10.244.0.0/23");
    set.occupy("10.244.3.128/25");
    set.occupy("10.243.0.0/16");
    assertEquals("10.244.2.0/24", set.cidrOf(set.allocateNext().orElseThrow()));
    assertEquals("10.244.4.0/24", set.cidrOf(set.allocateNext().orElseThrow()));
    set.occupy("10.0.0.0/8");
    assertTrue(set.allocateNext().isEmpty());
  }

  @ParameterizedTest
  @CsvSource({"1, '', 0", "95, '', 0", "95, 15, 15", "101, 0, 15", "600, '', 30", "5000, 30, 300"})
  void the_more_nodes_the_longer_they_believe(int nodes, String now, int seconds) {
    assertEquals(seconds, NodeTtlController.seconds(nodes, now));
  }
}
