package dev.keelson.orchestrator.controller.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.controller.ControllerContext;
import dev.keelson.orchestrator.controller.Outcome;
import dev.keelson.orchestrator.controller.Rounds;
import dev.keelson.orchestrator.fixture.Yaml;
import dev.keelson.orchestrator.live.Eventually;
import dev.keelson.orchestrator.live.LiveApi;
import dev.keelson.orchestrator.live.States;
import dev.keelson.orchestrator.object.ClusterNetwork;
import dev.keelson.orchestrator.object.Metadata;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.value.Times;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A node falls silent: its pods are not ready any more, and leave when their time is over. The test has the clock. */
class NodeControllersTest {
  private static final ObjectKey SICK = ObjectKey.of("sick");
  private static final ObjectKey POD = new ObjectKey("default", "p");

  @TempDir
  private Path directory;

  private LiveApi api;
  private ApiClient client;
  private ControllerContext context;
  private Instant now = Clock.systemUTC().instant();

  @BeforeEach
  void start() {
    api = LiveApi.start(directory);
    client = api.admin();
    var given = api.context("node-controller", 1);
    context = new ControllerContext(given.client(), given.informers(), given.events(), () -> now, given.random());
  }

  @AfterEach
  void end() {
    api.close();
  }

  private void node(String name) {
    client.create(ResourceTypes.NODES, "", Yaml.object("metadata: {name: " + name + "}"));
    report(name);
  }

  private void report(String name) {
    client.patch(ResourceTypes.NODES, ObjectKey.of(name), Patch.strategic(Yaml.object(
        "status: {conditions: [{type: Ready, status: 'True', lastHeartbeatTime: '" + Times.seconds(now)
            + "', lastTransitionTime: '" + Times.seconds(now) + "'}]}")).status());
  }

  private void pod(String node) {
    client.create(ResourceTypes.PODS, "default", Yaml.object("""
        metadata: {name: p, namespace: default}
        spec: {nodeName: %s, containers: [{name: c, image: i}]}
        """.formatted(node)));
  }

  /** Waits until the informer knows what the server has. */
  private void receive(ResourceType... types) {
    for (var type : types) {
      var indexer = api.informers().of(type);
      new Eventually(api, type).that(() -> "not heard: " + type,
          () -> versions(client.list(type, Selection.ALL).items()).equals(versions(indexer.all())));
    }
  }

  private static Set<String> versions(List<ObjectNode> objects) {
    return objects.stream().map(Metadata::resourceVersion).collect(Collectors.toSet());
  }

  private String taints(ObjectKey node) {
    return client.get(Node.TYPE, node).spec().taints().stream()
        .map(taint -> taint.key().replace("node.kubernetes.io/", "") + ":" + taint.effect())
        .collect(Collectors.joining(" "));
  }

  @Test
  void the_regular_check_finds_a_silent_node_and_spares_the_others() {
    node("sick");
    node("well");
    var rounds = new Rounds(new NodeLifecycleController(context), context.informers());
    for (int seconds = 0; seconds <= 50; seconds += 10) {
      report("well");
      receive(ResourceTypes.NODES, ResourceTypes.LEASES);
      assertEquals(List.of(), rounds.next());
      now = now.plusSeconds(10);
    }
    assertEquals(List.of(SICK), rounds.next());
  }

  @Test
  void a_node_that_falls_silent_loses_its_pods_in_time() {
    node("sick");
    node("well");
    pod("sick");
    client.patch(ResourceTypes.PODS, POD, Patch.strategic(Yaml.object(
        "status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}")).status());
    var lifecycle = new NodeLifecycleController(context);
    var eviction = new TaintEvictionController(context);
    receive(ResourceTypes.NODES, ResourceTypes.PODS, ResourceTypes.LEASES);
    lifecycle.reconcile(SICK);
    lifecycle.reconcile(ObjectKey.of("well"));
    assertEquals("", taints(SICK), "the taint of a new node goes when it is ready");

    pass(lifecycle, 51);
    assertEquals("NodeStatusUnknown", States.condition(client.get(ResourceTypes.NODES, SICK), "Ready").orElseThrow()
        .path("reason").asText());
    assertEquals("unreachable:NoSchedule unreachable:NoExecute", taints(SICK));
    assertTrue(!States.isTrue(client.get(ResourceTypes.PODS, POD), "Ready"));

    receive(ResourceTypes.NODES, ResourceTypes.PODS);
    assertInstanceOf(Outcome.CheckAgainAfter.class, eviction.reconcile(POD));
    now = now.plusSeconds(301);
    eviction.reconcile(POD);
    var leaving = client.get(ResourceTypes.PODS, POD);
    assertTrue(Metadata.isDeleting(leaving));
    assertEquals("DeletionByTaintManager",
        States.condition(leaving, "DisruptionTarget").orElseThrow().path("reason").asText());
  }

  @Test
  void each_node_is_welcomed() {
    node("one");
    node("other");
    receive(ResourceTypes.NODES);
    var reported = new ArrayList<String>();
    var lifecycle = new NodeLifecycleController(new ControllerContext(context.client(), context.informers(),
        (about, _, reason, _) -> reported.add(reason + " " + Metadata.name(about)), () -> now, context.random()));
    lifecycle.reconcile(ObjectKey.of("one"));
    lifecycle.reconcile(ObjectKey.of("other"));
    assertEquals(List.of("RegisteredNode one", "RegisteredNode other"), reported);
  }

  /** Time passes, in which one node reports and the other does not. */
  private void pass(NodeLifecycleController lifecycle, int seconds) {
    for (var end = now.plusSeconds(seconds); now.isBefore(end);) {
      var next = now.plusSeconds(17);
      now = next.isBefore(end) ? next : end;
      report("well");
      receive(ResourceTypes.NODES);
      lifecycle.reconcile(ObjectKey.of("well"));
      lifecycle.reconcile(SICK);
    }
  }

  @Test
  void pods_stay_where_a_node_is_back_after_an_outage_of_the_controllers() {
    node("back");
    client.patch(ResourceTypes.NODES, ObjectKey.of("back"), Patch.merge(Yaml.object("""
        spec: {taints: [{key: node.kubernetes.io/unreachable, effect: NoExecute, timeAdded: '2020-01-01T00:00:00Z'}]}
        """)));
    pod("back");
    receive(ResourceTypes.NODES, ResourceTypes.PODS);
    var eviction = new TaintEvictionController(context);
    eviction.reconcile(POD);
    assertFalse(Metadata.isDeleting(client.get(ResourceTypes.PODS, POD)), "the taint is older than the news");
  }

  @Test
  void pods_have_their_whole_time_when_the_controllers_return_after_an_outage() {
    client.create(ResourceTypes.NODES, "", Yaml.object("metadata: {name: sick}"));
    client.patch(ResourceTypes.NODES, SICK, Patch.merge(Yaml.object("""
        spec: {taints: [{key: node.kubernetes.io/unreachable, effect: NoExecute, timeAdded: '2020-01-01T00:00:00Z'}]}
        """)));
    pod("sick");
    receive(ResourceTypes.NODES, ResourceTypes.PODS);
    var eviction = new TaintEvictionController(context);
    now = now.plusSeconds(3_600);
    assertInstanceOf(Outcome.CheckAgainAfter.class, eviction.reconcile(POD));
    now = now.plusSeconds(299);
    eviction.reconcile(POD);
    assertFalse(Metadata.isDeleting(client.get(ResourceTypes.PODS, POD)));
    now = now.plusSeconds(1);
    eviction.reconcile(POD);
    assertTrue(Metadata.isDeleting(client.get(ResourceTypes.PODS, POD)));
  }

  @Test
  void each_node_gets_addresses_of_its_own() {
    for (int i = 0; i < 5; i++) {
      node("n" + i);
    }
    receive(ResourceTypes.NODES);
    var addresses = new NodeIpamController(context, "10.244.0.0/16,fd00:244::/48", "", ClusterNetwork.DEFAULT);
    api.informers().of(ResourceTypes.NODES).all().forEach(node -> addresses.reconcile(ObjectKey.of(node)));
    var nodes = client.list(ResourceTypes.NODES, Selection.ALL).items();
    assertEquals(5, nodes.stream().map(node -> node.path("spec").path("podCIDR").asText())
        .filter(cidr -> cidr.endsWith("/24")).distinct().count());
    assertEquals(5, nodes.stream().map(node -> node.path("spec").path("podCIDRs").path(1).asText())
        .filter(cidr -> cidr.startsWith("fd00:244:") && cidr.endsWith("/64")).distinct().count());
  }

  @Test
  void a_node_gets_the_network_settings_with_its_addresses_and_when_they_change() {
    node("n");
    receive(ResourceTypes.NODES);
    var key = ObjectKey.of("n");
    var first = new ClusterNetwork(ClusterNetwork.Mode.WIREGUARD, true, false, false);
    new NodeIpamController(context, "10.244.0.0/16", "", first).reconcile(key);
    assertEquals(first, ClusterNetwork.of(client.get(Node.TYPE, key)));
    receive(ResourceTypes.NODES);
    var second = new ClusterNetwork(ClusterNetwork.Mode.AUTO, false, true, true);
    new NodeNetworkController(context, second).reconcile(key);
    assertEquals(Yaml.object("{keelson.dev/cluster-cidr: 10.244.0.0/16, keelson.dev/disable-network-policy: 'true'}"),
        client.get(ResourceTypes.NODES, key).at("/metadata/annotations"));
  }

  @Test
  void nodes_with_addresses_of_the_cluster_are_told_its_range() {
    for (var name : List.of("inside", "new", "outside")) {
      node(name);
    }
    var spec = "{spec: {podCIDR: %1$s, podCIDRs: [%1$s]}}";
    client.patch(ResourceTypes.NODES, ObjectKey.of("inside"),
        Patch.merge(Yaml.object(spec.formatted("10.244.7.0/24"))));
    client.patch(ResourceTypes.NODES, ObjectKey.of("outside"),
        Patch.merge(Yaml.object(spec.formatted("10.9.0.0/24"))));
    receive(ResourceTypes.NODES);
    var addresses = new NodeIpamController(context, "10.244.0.0/16", "", ClusterNetwork.DEFAULT);
    api.informers().of(ResourceTypes.NODES).all().forEach(node -> addresses.reconcile(ObjectKey.of(node)));
    assertEquals(List.of("10.244.0.0/16", "10.244.0.0/16", ""), client.list(ResourceTypes.NODES, Selection.ALL).items()
        .stream().map(node -> node.at("/metadata/annotations/keelson.dev~1cluster-cidr").asText("")).toList());
  }
}
