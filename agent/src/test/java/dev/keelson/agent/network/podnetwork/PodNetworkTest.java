package dev.keelson.agent.network.podnetwork;

import static dev.keelson.orchestrator.client.ResourceTypes.NODES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.linux.tool.Answerer;
import dev.keelson.agent.linux.tool.TestNetwork;
import dev.keelson.agent.sample.MemoryApi;
import dev.keelson.agent.sample.SampleReporter;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.informer.TypedInformer;
import dev.keelson.orchestrator.object.NodeIps;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Routes, tunnels and masquerading, with real packets. */
class PodNetworkTest {
  private final MemoryApi api = new MemoryApi();

  @TempDir
  private Path directory;

  private static ObjectNode node(int number) throws Exception {
    return node(number, "10.99.0." + number);
  }

  private static ObjectNode node(int number, String address) throws Exception {
    return node(number, "10.244." + number + ".0/24", address);
  }

  private static ObjectNode node(int number, String podNetwork, String address) throws Exception {
    return (ObjectNode) new ObjectMapper().readTree("""
        {"metadata": {"name": "m%d"}, "spec": {"podCIDRs": ["%s"]},
         "status": {"addresses": [{"type": "InternalIP", "address": "%s"}]}}"""
        .formatted(number, podNetwork, address));
  }

  @Test
  void the_cni_configuration_has_the_pod_network() {
    assertEquals("10.244.1.0/24", CniConfiguration.of(List.of("10.244.1.0/24"), Optional.of(1_500))
        .at("/plugins/0/ipam/ranges/0/0/subnet").asText());
  }

  @Test
  void a_bridge_that_is_left_from_another_network_gets_the_new_address() {
    assertTrue(CniConfiguration.of(List.of("10.244.1.0/24"), Optional.empty()).at("/plugins/0/forceAddress")
        .asBoolean());
  }

  @Test
  void another_subnet_is_beyond_a_router() {
    assertFalse(new Underlay("eth0", "10.99.1.2", List.of("10.99.1.2/24"), 1_500).reaches("10.99.2.2"));
  }

  @Test
  void another_ipv6_subnet_is_beyond_a_router() {
    assertFalse(new Underlay("eth0", "fd99:1::2", List.of("fd99:1::2/64"), 1_500).reaches("fd99:2::2"));
  }

  @Test
  void pods_of_two_nodes_see_each_others_addresses_and_strangers_see_the_nodes() throws Exception {
    api.put(NODES, node(1));
    api.put(NODES, node(2));
    try (var network = new TestNetwork().build(3, 1);
        var nodes = TypedInformer.start(api, Node.TYPE, Selection.ALL, new Random(1));
        var one = start(network, nodes, 1);
        var two = start(network, nodes, 2);
        var _ = Answerer.start(network.pod(2, 2), "pod", 8080);
        var _ = Answerer.start(network.machine(2), "node", 9090);
        var _ = Answerer.start(network.machine(3), "stranger", 8080)) {
      one.ready().get();
      two.ready().get();
      assertTrue(Files.readString(directory.resolve("m2").resolve(CniConfiguration.FILE)).contains("10.244.2.0/24"));
      assertEquals("pod to 10.244.1.2", Answerer.ask(network.pod(1, 2), "10.244.2.2", 8080));
      assertEquals("node to 10.244.1.2", Answerer.ask(network.pod(1, 2), "10.99.0.2", 9090));
      assertEquals("stranger to 10.99.0.1", Answerer.ask(network.pod(1, 2), "10.99.0.3", 8080));
    }
  }

  @Test
  void a_host_port_survives_a_flush_of_the_firewall_and_ends_with_its_pod() throws Exception {
    var pod = Optional.of(Pod.of(new ObjectMapper().readTree("""
        {"metadata": {"uid": "u"}, "status": {"podIPs": [{"ip": "10.244.1.2"}, {"ip": "fd00:0:1::2"}]},
         "spec": {"containers": [{"ports": [{"hostPort": 9090, "containerPort": 8080},
           {"hostPort": 81, "containerPort": 8080, "hostIP": "10.99.0.1"},
           {"hostPort": 82, "containerPort": 8080, "hostIP": "no address"}]}]}}""")));
    try (var nodes = new SampleNodes(directory)) {
      var network = nodes.build().network;
      var agent = nodes.start(1);
      agent.podChanged(Optional.empty(), pod);
      agent.ready().get();
      Answerer.awaitAnswer("pod to 10.99.0.3", network.machine(3), "10.99.0.1", 81);
      network.machine(1).tools().run("nft", "flush", "ruleset");
      Answerer.awaitAnswer("pod to 10.99.0.3", network.machine(3), "10.99.0.1", 9090);
      Answerer.awaitAnswer("pod to fd99:0:0:0:0:0:0:3", network.machine(3), "fd99::1", 9090);
      Answerer.awaitAnswer("pod to 10.244.1.1", network.machine(1), "127.0.0.1", 9090);
      agent.podChanged(pod, Optional.empty());
      Answerer.awaitAnswer("machine to 10.99.0.3", network.machine(3), "10.99.0.1", 9090);
    }
  }

  @Test
  void a_router_that_knows_no_pods_may_be_between_the_nodes() throws Exception {
    for (int i = 1; i <= 3; i++) {
      api.put(NODES, node(i, "10.99." + i + ".2"));
    }
    try (var network = new TestNetwork().build(2, 1).separate();
        var nodes = TypedInformer.start(api, Node.TYPE, Selection.ALL, new Random(1));
        var one = start(network, nodes, 1);
        var two = start(network, nodes, 2);
        var _ = Answerer.start(network.pod(2, 2), "pod", 8080);
        var _ = Answerer.start(network.machine(2), "node", 9090)) {
      one.ready().get();
      two.ready().get();
      assertEquals("pod to 10.244.1.2", Answerer.ask(network.pod(1, 2), "10.244.2.2", 8080));
      assertEquals("pod to 10.244.1.0", Answerer.ask(network.machine(1), "10.244.2.2", 8080));
      assertEquals("node to 10.99.1.2", Answerer.ask(network.pod(1, 2), "10.99.2.2", 9090));
      assertTrue(Files.readString(directory.resolve("m1").resolve(CniConfiguration.FILE)).contains("\"mtu\" : 1450"));
      // The pods of this test were made with longer packets: what does not fit is told, and sent again.
      try (var server = network.pod(2, 2).inside(() -> new ServerSocket(7070));
          var client = network.pod(1, 2).inside(() -> new Socket("10.244.2.2", 7070));
          var accepted = server.accept()) {
        client.getOutputStream().write(new byte[100_000]);
        client.shutdownOutput();
        assertEquals(100_000, accepted.getInputStream().readAllBytes().length);
      }
    }
  }

  @Test
  void behind_a_router_the_tunnel_accepts_only_known_addresses() throws Exception {
    api.put(NODES, node(1, "10.99.1.2"));
    api.put(NODES, node(2, "10.99.2.2"));
    try (var network = new TestNetwork().build(2, 1).separate();
        var nodes = TypedInformer.start(api, Node.TYPE, Selection.ALL, new Random(1));
        var one = start(network, nodes, 1);
        var two = start(network, nodes, 2);
        var _ = Answerer.start(network.pod(2, 2), "pod", 8080)) {
      one.ready().get();
      two.ready().get();
      var first = network.machine(1).tools();
      first.run("ip", "addr", "add", "10.99.1.9/24", "dev", "eth0");
      // NAT on the sender breaks the checksum of an offloaded tunnel packet, which a real router does not.
      first.runWithInput("table ip other { chain c { type nat hook postrouting priority 90;"
          + " udp dport 8472 snat to 10.99.1.9; };"
          + " chain sum { type filter hook postrouting priority 200; udp dport 8472 udp checksum set 0; }; }",
          "nft", "-f", "-");
      assertEquals("silence", Answerer.askInVain(network.pod(1, 2), "10.244.2.2", 8080));

      var annotated = node(1, "10.99.1.2");
      annotated.withObject("/metadata/annotations").put(NodeIps.VXLAN_SOURCE, "no address, 10.99.1.9");
      api.put(NODES, annotated);
      Answerer.awaitAnswer("pod to 10.244.1.2", network.pod(1, 2), "10.244.2.2", 8080);
      var rules = first.run("nft", "list", "chain", "ip", Masquerade.TABLE, "tunnel-from-pods");
      assertTrue(rules.contains("10.99.2.2") && rules.contains("udp dport 8472"), rules);
      rules = first.run("nft", "list", "chain", "ip", Masquerade.TABLE, "tunnel-elsewhere");
      assertTrue(rules.contains("ip daddr != 10.99.1.2 udp dport 8472 drop"), rules);
    }
  }

  @Test
  void such_a_router_may_know_ipv6_alone() throws Exception {
    for (int i = 1; i <= 3; i++) {
      api.put(NODES, node(i, "fd00:0:" + i + "::/64", "fd99:" + i + "::2"));
    }
    try (var network = new TestNetwork().build(2, 1).addSix().separate();
        var nodes = TypedInformer.start(api, Node.TYPE, Selection.ALL, new Random(1));
        var one = start(network, nodes, 1);
        var two = start(network, nodes, 2);
        var _ = Answerer.start(network.pod(2, 2), "pod", 8080);
        var _ = Answerer.start(network.machine(2), "node", 9090)) {
      one.ready().get();
      two.ready().get();
      assertEquals("pod to fd00:0:1:0:0:0:0:2", Answerer.ask(network.pod(1, 2), "fd00:0:2::2", 8080));
      assertEquals("pod to fd00:0:1:0:0:0:0:0", Answerer.ask(network.machine(1), "fd00:0:2::2", 8080));
      assertEquals("node to fd99:1:0:0:0:0:0:2", Answerer.ask(network.pod(1, 2), "fd99:2::2", 9090));
      assertTrue(Files.readString(directory.resolve("m1").resolve(CniConfiguration.FILE)).contains("\"mtu\" : 1430"));
    }
  }

  @Test
  void a_node_that_names_the_range_of_another_gets_no_route_and_is_not_ready() throws Exception {
    for (int i = 1; i <= 3; i++) {
      var node = i == 3 ? node(3, "10.244.2.0/025", "10.99.0.3") : node(i);
      node.withObjectProperty("metadata").put("creationTimestamp", "200" + i + "-01-01T00:00:00Z");
      api.put(NODES, node);
    }
    var reports = new SampleReporter();
    try (var network = new TestNetwork().build(3, 1);
        var nodes = TypedInformer.start(api, Node.TYPE, Selection.ALL, new Random(1));
        var one = start(network, nodes, 1);
        var two = start(network, nodes, 2);
        var _ = start(network, nodes, 3, reports);
        var _ = Answerer.start(network.pod(2, 2), "pod", 8080)) {
      one.ready().get();
      two.ready().get();
      assertEquals("pod to 10.244.1.2", Answerer.ask(network.pod(1, 2), "10.244.2.2", 8080));
      var cause = "pod CIDR 10.244.2.0/25 overlaps 10.244.2.0/24 of the older node m2";
      assertTrue(reports.nextHealth().contains(cause));
      assertEquals(List.of("Warning FailedToCreateRoute Node m3: Node m3 has no route to the pods of this node: "
          + cause), reports.events());
    }
  }

  private PodNetwork start(TestNetwork network, TypedInformer<Node> nodes, int number) {
    return start(network, nodes, number, new SampleReporter());
  }

  private PodNetwork start(TestNetwork network, TypedInformer<Node> nodes, int number, SampleReporter reports) {
    var settings = new NetworkSettings("m" + number, directory.resolve("m" + number),
        directory.resolve("state" + number), directory.resolve("addresses"), network.machine(number).tools(), api,
        OptionalInt.empty());
    return PodNetwork.start(settings, nodes, CompletableFuture.completedFuture(null), InstantSource.system(),
        reports.reporter());
  }
}
