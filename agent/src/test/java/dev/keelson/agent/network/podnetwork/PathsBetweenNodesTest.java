package dev.keelson.agent.network.podnetwork;

import static dev.keelson.agent.linux.tool.Answerer.ask;
import static dev.keelson.agent.linux.tool.Answerer.askInVain;
import static dev.keelson.agent.linux.tool.Answerer.awaitAnswer;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.keelson.agent.linux.tool.TestNetwork;
import dev.keelson.agent.linux.tool.Tools;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The modes of {@code --pod-network}, with real packets. A pod sees another node's own address on a direct route, and
 * the first address of that node's pod network through a tunnel.
 */
class PathsBetweenNodesTest {
  private SampleNodes nodes;
  private TestNetwork network;
  private Path directory;

  @BeforeEach
  void build(@TempDir Path directory) throws Exception {
    this.directory = directory;
    nodes = new SampleNodes(directory);
    network = nodes.network;
    nodes.build();
  }

  @AfterEach
  void close() throws Exception {
    nodes.stopAgents();
    for (int i = 1; i <= 2; i++) {
      if (Files.exists(directory.resolve("wg" + i))) { // wireguard-go runs until its device is deleted
        nodes.tools(i).run("sh", "-c", "ip link del " + WireGuard.DEVICE + " || true");
      }
    }
    nodes.close();
  }

  private void dropOnTheWire(String... matches) throws Exception {
    network.wire().tools()
        .runWithInput("flush ruleset\ntable bridge cloud { chain c { type filter hook forward priority 0;"
        + String.join(" drop; ", matches) + " drop; }; }", "nft", "-f", "-");
  }

  private void awaitPodsConnected() {
    awaitAnswer("pod to 10.244.1.3", network.pod(1, 3), "10.244.2.2", 8080);
    awaitAnswer("pod to 10.244.2.3", network.pod(2, 3), "10.244.1.2", 8080);
    awaitAnswer("pod to fd00:0:1:0:0:0:0:3", network.pod(1, 3), "fd00:0:2::2", 8080);
  }

  private void awaitDirect() {
    awaitAnswer("pod to 10.99.0.1", network.machine(1), "10.244.2.2", 8080);
    awaitAnswer("pod to 10.99.0.2", network.machine(2), "10.244.1.2", 8080);
  }

  /** A filter for all pods, and one for a single direction. Strict reverse path filters need both ends to agree. */
  @ParameterizedTest
  @ValueSource(strings = {"ip saddr 10.244.0.0/16", "ip daddr 10.244.2.0/24"})
  void auto_tunnels_while_the_underlay_drops_the_packets_of_pods(String filter) throws Exception {
    dropOnTheWire(filter, "ip6 saddr fd00::/32");
    for (int i = 1; i <= 2; i++) {
      network.machine(i).tools().run("sysctl", "-qw", "net.ipv4.conf.all.rp_filter=1");
      nodes.start(i).ready().get();
    }
    awaitPodsConnected();
    assertEquals("pod to 10.244.1.0", ask(network.machine(1), "10.244.2.2", 8080));
    assertEquals("machine to 10.99.0.1", ask(network.pod(1, 3), "10.99.0.2", 9090));

    nodes.stopAgents();
    nodes.start(1).ready().get();
    assertEquals("pod to 10.244.1.3", ask(network.pod(1, 3), "10.244.2.2", 8080), "a silent peer keeps its tunnel");
    assertTrue(nodes.configuration(1).contains("\"mtu\" : 1430"), nodes.configuration(1));

    network.wire().tools().run("nft", "flush", "ruleset");
    nodes.start(2);
    awaitDirect();
    assertEquals(List.of(), nodes.reports.events());
  }

  @Test
  void auto_routes_directly_to_a_node_without_the_probe() throws Exception {
    KernelSettings.write(network.machine(2).tools());
    network.machine(2).tools().run("ip", "route", "add", "10.244.1.0/24", "via", "10.99.0.1");
    nodes.start(1).ready().get();
    assertEquals("pod to 10.99.0.1", ask(network.machine(1), "10.244.2.2", 8080));
    assertTrue(nodes.configuration(1).contains("\"mtu\" : 1500"), nodes.configuration(1));
  }

  @Test
  void a_running_cluster_changes_its_mode() throws Exception {
    nodes.start(1, nodes.tools(1)).ready().get();
    nodes.start(2, nodes.tools(2)).ready().get();
    awaitDirect();

    dropOnTheWire("ip saddr 10.244.0.0/16", "ip6 saddr fd00::/32", "udp dport 8472");
    nodes.setMode("wireguard");
    awaitPodsConnected();
    awaitAnswer("pod to 10.244.1.0", network.machine(1), "10.244.2.2", 8080);
    var secret = wg(nodes.tools(1), "private-key");
    assertFalse(nodes.objects().contains(secret));
    assertTrue(nodes.objects().contains(wg(nodes.tools(1), "public-key")));
    nodes.stopAgents();
    nodes.start(1, nodes.tools(1)).ready().get();
    nodes.limitMtu(1_300);
    nodes.start(2, nodes.tools(2)).ready().get();
    assertTrue(nodes.configuration(2).contains("\"mtu\" : 1300"), nodes.configuration(2));
    assertTrue(nodes.tools(2).run("ip", "link", "show", WireGuard.DEVICE).contains("mtu 1300"));
    assertEquals(secret, wg(nodes.tools(1), "private-key"), "the key outlives the agent");
    assertTrue(nodes.configuration(1).contains("\"mtu\" : 1420"), nodes.configuration(1));

    dropOnTheWire("ip saddr 10.244.0.0/16", "ip6 saddr fd00::/32", "udp dport 8473");
    nodes.setMode("vxlan");
    awaitPodsConnected();
    var rules = network.machine(1).tools().run("nft", "list", "ruleset");
    assertTrue(rules.contains("ip saddr != 10.99.0.2 udp dport 8472 drop"), rules);

    dropOnTheWire("udp dport { 8472, 8473 }");
    nodes.setMode("direct");
    awaitDirect();
    nodes.stopAgents();
    nodes.start(1).ready().get();
    var left = network.machine(1).tools().run("sh", "-c", "ip link; ip rule; ip -6 rule");
    assertFalse(left.matches("(?s).*(keelson-(vxlan|wg)|lookup 847).*"), left);
  }

  /** Only m2 can begin a flow, and its packets arrive from another address and port. */
  @Test
  void wireguard_learns_an_endpoint_behind_nat_and_keeps_it_across_a_restart() throws Exception {
    network.machine(2).tools().run("ip", "addr", "add", "10.99.0.77/24", "dev", "eth0");
    network.machine(2).tools().runWithInput("table ip router { chain c { type nat hook postrouting priority 90;"
        + " udp dport 8473 snat to 10.99.0.77:40000; }; }", "nft", "-f", "-");
    dropOnTheWire("ip daddr 10.99.0.2");
    nodes.setMode("wireguard");
    nodes.start(1, nodes.tools(1)).ready().get();
    nodes.start(2, nodes.tools(2)).ready().get();
    awaitPodsConnected();

    nodes.stopAgents();
    dropOnTheWire("udp dport 8473"); // so that it cannot be learned again
    nodes.start(1, nodes.tools(1)).ready().get();
    var endpoints = wg(nodes.tools(1), "endpoints");
    assertTrue(endpoints.endsWith("10.99.0.77:40000"), endpoints);
  }

  private static String wg(Tools tools, String field) throws Exception {
    return tools.run("wg", "show", WireGuard.DEVICE, field).strip();
  }

  @Test
  void without_wireguard_the_node_is_not_ready_and_sends_no_clear_text() throws Exception {
    nodes.start(2).ready().get();
    nodes.stopAgents();
    nodes.start(1, network.machine(1).toolsWithout("wg", directory)).ready().get();
    awaitPodsConnected();
    nodes.setMode("wireguard");
    var health = nodes.reports.nextHealth();
    assertTrue(health.contains("wireguard-tools"), health);
    assertEquals("silence", askInVain(network.pod(1, 3), "10.244.2.2", 8080));
    assertEquals("silence", askInVain(network.pod(2, 3), "10.244.1.2", 8080));
  }

  @Test
  void an_invalid_key_of_one_node_does_not_fail_the_others() throws Exception {
    nodes.setMode("wireguard");
    nodes.annotate("m2", JsonNodeFactory.instance.objectNode().put(WireGuard.PUBLIC_KEY, "x\n[Peer]"));
    nodes.start(1, nodes.tools(1)).ready().get();
    var event = nodes.reports.nextEvent();
    assertTrue(event.contains("FailedToCreateRoute Node m2") && event.contains("is invalid"), event);
  }

  @Test
  void none_leaves_routes_rules_and_configuration_to_another_plugin() throws Exception {
    var tools = network.machine(1).tools();
    var directories = nodes.settings(1, tools).directories();
    Files.writeString(Files.createDirectories(directories.shared()).resolve("05-cilium.conflist"), "{}");
    nodes.start(1).ready().get();
    assertEquals(List.of(CniConfiguration.FILE), names(directories.configurations()));
    assertTrue(nodes.reports.nextEvent().contains("CNIConfigIgnored Node m1: Ignoring 05-cilium.conflist"));
    nodes.stopAgents();
    nodes.setMode("none");
    nodes.start(1).ready().get();
    assertEquals(List.of("05-cilium.conflist"), names(directories.configurations()));
    assertEquals(List.of("05-cilium.conflist"), names(directories.shared()));
    assertEquals("", tools.run("sh", "-c", "nft list tables; ip route show proto 75; ip link show type vxlan"));
  }

  @Test
  void none_removes_the_bridge_and_its_addresses_when_no_pod_uses_them() throws Exception {
    var tools = network.machine(1).tools();
    var addresses = Files.createDirectories(nodes.settings(1, tools).addressStores().resolve("keelson"));
    Files.writeString(addresses.resolve("10.244.1.2"), "a sandbox");
    nodes.start(1).ready().get();
    nodes.stopAgents();
    nodes.setMode("none");
    nodes.start(1).ready().get();
    assertTrue(nodes.reports.nextEvent().contains("PodNetworkChanged Node m1"));
    assertEquals(List.of("10.244.1.2"), names(addresses));
    nodes.stopAgents();
    tools.run("sh", "-c", "ip -br link show master cni0 | sed 's/[@ ].*//' | xargs -n 1 ip link del");
    nodes.start(1).ready().get();
    assertEquals("", tools.run("ip", "link", "show", "type", "bridge"));
    assertEquals(List.of(), names(addresses.resolveSibling("")));
  }

  private static List<String> names(Path directory) throws Exception {
    try (var files = Files.list(directory)) {
      return files.map(file -> file.getFileName().toString()).toList();
    }
  }
}
