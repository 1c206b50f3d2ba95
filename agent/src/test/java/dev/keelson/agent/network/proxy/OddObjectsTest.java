package dev.keelson.agent.network.proxy;

import static dev.keelson.agent.linux.tool.Answerer.ask;
import static dev.keelson.agent.linux.tool.Answerer.askInVain;
import static dev.keelson.agent.linux.tool.Answerer.awaitAnswer;
import static dev.keelson.orchestrator.client.ResourceTypes.NETWORK_POLICIES;
import static dev.keelson.orchestrator.client.ResourceTypes.NODES;
import static dev.keelson.orchestrator.client.ResourceTypes.PODS;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.linux.tool.Answerer;
import dev.keelson.agent.linux.tool.TestNetwork;
import dev.keelson.agent.network.podnetwork.KernelSettings;
import dev.keelson.agent.network.podnetwork.NetworkSettings;
import dev.keelson.agent.network.podnetwork.PodNetwork;
import dev.keelson.agent.network.policy.NetworkPolicies;
import dev.keelson.agent.network.policy.PolicySettings;
import dev.keelson.agent.network.service.ServiceCache;
import dev.keelson.agent.sample.MemoryApi;
import dev.keelson.agent.sample.SampleReporter;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.informer.TypedInformer;
import dev.keelson.orchestrator.object.ClusterNetwork;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.seeds.Seeds;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Odd but valid objects go through planner and writers into the kernel, and a bystander's traffic is not affected. */
class OddObjectsTest {
  private static final String OLDER = "creationTimestamp: '2001-01-01T00:00:00Z'";

  private final MemoryApi api = new MemoryApi();
  private final SampleReporter reports = new SampleReporter();
  private final TestNetwork network = new TestNetwork();
  private final List<AutoCloseable> open = new ArrayList<>(List.of(network));

  @TempDir
  private Path directory;

  @AfterEach
  void close() throws Exception {
    for (var each : open.reversed()) {
      each.close();
    }
  }

  private <T extends AutoCloseable> T start(T part) {
    open.add(part);
    return part;
  }

  @Seeds(4)
  void with_nftables(long seed) throws Exception {
    play(seed, ProxySettings.Mode.NFTABLES);
  }

  @Seeds(4)
  void with_iptables(long seed) throws Exception {
    play(seed, ProxySettings.Mode.IPTABLES);
  }

  /** The clock stands still, so no periodic rewrite helps. */
  @ParameterizedTest
  @EnumSource
  void rules_and_kernel_settings_return_after_another_program_has_reset_them(ProxySettings.Mode mode) throws Exception {
    network.build(2, 2);
    addBystander();
    startFirstNode(mode);
    assertBystanderWorks();
    network.machine(1).tools().run("sh", "-c",
        "nft flush ruleset && sysctl -qw net.ipv4.ip_forward=0 net.bridge.bridge-nf-call-iptables=0");
    awaitAnswer("web to 10.244.1.3", network.pod(1, 3), "10.96.1.1", 80);
    awaitAnswer("silence", network.pod(1, 3), "10.244.1.2", 8080);
  }

  @ParameterizedTest
  @EnumSource
  void proxy_and_policies_can_be_switched_off_and_on_while_dns_stays(ProxySettings.Mode mode) throws Exception {
    network.build(2, 2);
    addBystander();
    startFirstNode(mode);
    network.machine(1).tools().run("ip", "addr", "add", "10.96.0.10/32", "dev", "lo");
    start(Answerer.start(network.machine(1), "dns", 10_253));
    var node = api.list(NODES, Selection.ALL).items().getFirst();
    var off = node.deepCopy();
    off.withObject("/metadata/annotations")
        .setAll((ObjectNode) new ClusterNetwork(ClusterNetwork.Mode.AUTO, false, false, true)
        .changedAnnotations(Node.of(node)).json());
    api.put(NODES, off);
    awaitAnswer("guarded to 10.244.1.3", network.pod(1, 3), "10.244.1.2", 8080);
    awaitAnswer("silence", network.pod(1, 3), "10.96.1.1", 80);
    awaitAnswer("dns to 10.244.1.3", network.pod(1, 3), "10.96.0.10", 53);
    api.put(NODES, node);
    awaitAnswer("web to 10.244.1.3", network.pod(1, 3), "10.96.1.1", 80);
    awaitAnswer("silence", network.pod(1, 3), "10.244.1.2", 8080);
  }

  private void changeNode(String name, String fields) throws IOException {
    var node = api.list(NODES, Selection.ALL).items().stream()
        .filter(each -> each.at("/metadata/name").asText().equals(name)).findFirst().orElseThrow();
    var merger = new ObjectMapper();
    merger.configOverride(ArrayNode.class).setMergeable(false);
    api.put(NODES, merger.readerForUpdating(node.deepCopy()).readValue(SampleCluster.read(fields)));
  }

  @Test
  void dns_is_shared_with_nodes_that_have_a_kubelet_until_it_is_switched_off() throws Exception {
    network.build(3, 2);
    addBystander();
    changeNode("m2", "{status: {nodeInfo: {kubeletVersion: 'v1.34.3', containerRuntimeVersion: 'cri-o://1'}}}");
    startFirstNode(ProxySettings.Mode.NFTABLES);
    network.machine(1).tools().run("ip", "addr", "add", "10.96.0.10/32", "dev", "lo");
    start(Answerer.start(network.machine(1), "dns", new InetSocketAddress("10.96.0.10", 10_253)));
    assertEquals("dns to 10.99.0.2", ask(network.machine(2), "10.99.0.1", 10_253));
    assertEquals("refused", ask(network.machine(3), "10.99.0.1", 10_253), "not a node");
    changeNode("m1", "{metadata: {annotations: {'keelson.dev/disable-dns': 'true'}}}");
    var refused = new ConnectException("Connection refused").toString();
    awaitAnswer(refused, network.pod(1, 3), "10.96.0.10", 53);
    assertEquals("refused", ask(network.machine(2), "10.99.0.1", 10_253));
  }

  /** As with Calico: the first node's pods have addresses outside its pod CIDR, and another node's inside. */
  @Test
  void proxy_and_policies_work_on_a_network_that_ignores_pod_cidrs() throws Exception {
    network.build(2, 2);
    addBystander();
    changeNode("m1", "{metadata: {annotations: {'keelson.dev/pod-network': 'none'}},"
        + " spec: {podCIDRs: ['10.244.2.128/25']}}");
    network.machine(1).tools().run("ip", "route", "add", "10.244.2.0/24", "via", "10.99.0.2");
    network.pod(2, 2).tools().run("ip", "addr", "add", "10.244.2.200/24", "dev", "eth0");
    startFirstNode(ProxySettings.Mode.NFTABLES);
    awaitAnswer("silence", network.pod(1, 3), "10.244.1.2", 8080);
    assertEquals("web to 10.244.1.3", ask(network.pod(1, 3), "10.96.1.1", 80));
    assertEquals("web to 10.244.1.3", ask(network.pod(1, 3), "10.244.2.200", 8080));
  }

  private void play(long seed, ProxySettings.Mode mode) throws Exception {
    network.build(2, 2);
    var odd = new OddObjects(seed, api);
    odd.add();
    addBystander();
    startFirstNode(mode);
    assertBystanderWorks();

    odd.add(); // now as changes of existing rules
    new SampleCluster().service("later", "{clusterIP: '10.96.1.2', ports: [{port: 80}]}")
        .endpoints(8080, "10.244.2.2").put(api);
    api.put(NETWORK_POLICIES, SampleCluster.read("""
        {metadata: {namespace: 'default', name: 'later'}, spec: {podSelector: {}, ingress: [{}]}}"""));
    awaitAnswer("web to 10.244.1.3", network.pod(1, 3), "10.96.1.2", 80);
    awaitAnswer("guarded to 10.244.1.3", network.pod(1, 3), "10.244.1.2", 8080);
    api.remove(NETWORK_POLICIES, new ObjectKey("default", "later"));
    awaitAnswer("silence", network.pod(1, 3), "10.244.1.2", 8080);
    assertBystanderWorks();
  }

  /** A service with a pod on the second node, and on the first node a pod that a policy closes, and a client. */
  private void addBystander() throws Exception {
    for (int i = 1; i <= 2; i++) {
      api.put(NODES, SampleCluster.read("""
          {metadata: {name: 'm%1$d', %2$s, annotations: {'keelson.dev/cluster-cidr': '10.244.0.0/16'}},
           spec: {podCIDRs: ['10.244.%1$d.0/24']},
           status: {addresses: [{type: 'InternalIP', address: '10.99.0.%1$d'}]}}""".formatted(i, OLDER)));
    }
    new SampleCluster().service("web", "{clusterIP: '10.96.1.1', ports: [{port: 80, nodePort: 30080}]}",
        "{loadBalancer: {ingress: [{ip: '10.99.0.200'}]}}").endpoints(8080, "10.244.2.2").put(api);
    var pod = "{metadata: {namespace: '%s', name: 'p'}, spec: {nodeName: 'm1'}, status: {podIPs: [{ip: '%s'}]}}";
    api.put(PODS, SampleCluster.read(pod.formatted("default", "10.244.1.2")));
    api.put(PODS, SampleCluster.read(pod.formatted("clients", "10.244.1.3")));
    api.put(NETWORK_POLICIES,
        SampleCluster.read("{metadata: {namespace: 'default', name: 'closed'}, spec: {podSelector: {}}}"));
    start(Answerer.start(network.pod(2, 2), "web", 8080));
    start(Answerer.start(network.pod(1, 2), "guarded", 8080));
    start(Answerer.start(network.machine(2), "agent", 10_250));
    KernelSettings.write(network.machine(2).tools());
    network.machine(2).tools().run("ip", "route", "add", "10.244.1.0/24", "via", "10.99.0.1");
  }

  private void startFirstNode(ProxySettings.Mode mode) throws Exception {
    var tools = network.machine(1).tools();
    InstantSource clock = () -> Instant.EPOCH;
    var nodes = start(TypedInformer.start(api, Node.TYPE, Selection.ALL, new Random(1)));
    var policies = start(
        NetworkPolicies.start(new PolicySettings("m1", tools), api, nodes, clock, new Random(1), reports.reporter()));
    var settings = new NetworkSettings("m1", directory, directory.resolve("state"), directory, tools, api,
        OptionalInt.empty());
    var routes = start(PodNetwork.start(settings, nodes, policies.ready(), clock, reports.reporter()));
    start(ServiceProxy.start(SampleProxy.settings("m1", mode, tools), start(ServiceCache.start(api, new Random(1))),
        nodes, clock, reports.reporter())).ready().get();
    routes.ready().get();
  }

  private void assertBystanderWorks() throws IOException {
    var client = network.pod(1, 3);
    assertEquals("web to 10.244.1.3", ask(client, "10.244.2.2", 8080));
    assertEquals("web to 10.244.1.3", ask(client, "10.96.1.1", 80));
    assertTrue(ask(client, "10.99.0.200", 80).startsWith("web to "));
    assertTrue(ask(client, "10.99.0.1", 30_080).startsWith("web to "));
    assertEquals("agent to 10.99.0.1", ask(network.machine(1), "10.99.0.2", 10_250));
    assertEquals("silence", askInVain(client, "10.244.1.2", 8080));
    assertEquals(List.of(), reports.events().stream().filter(event -> event.contains("FailedToWriteRules")).toList(),
        "the kernel takes the rules of every valid object");
    assertFalse(reports.isFailing());
  }
}
