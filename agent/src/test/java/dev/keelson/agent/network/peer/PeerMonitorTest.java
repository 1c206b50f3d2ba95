package dev.keelson.agent.network.peer;

import static dev.keelson.agent.linux.tool.Answerer.ask;
import static dev.keelson.agent.linux.tool.Answerer.awaitAnswer;
import static dev.keelson.orchestrator.client.ResourceTypes.NODES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.linux.tool.Answerer;
import dev.keelson.agent.linux.tool.Space;
import dev.keelson.agent.linux.tool.TestNetwork;
import dev.keelson.agent.network.address.Network;
import dev.keelson.agent.network.podnetwork.NetworkSettings;
import dev.keelson.agent.network.podnetwork.PodNetwork;
import dev.keelson.agent.network.proxy.ProxySettings;
import dev.keelson.agent.network.proxy.SampleCluster;
import dev.keelson.agent.network.proxy.SampleProxy;
import dev.keelson.agent.network.proxy.ServiceProxy;
import dev.keelson.agent.network.service.ServiceCache;
import dev.keelson.agent.sample.MemoryApi;
import dev.keelson.agent.sample.SampleReporter;
import dev.keelson.agent.sample.UnsupportedApi;
import dev.keelson.base.time.SystemTime;
import dev.keelson.orchestrator.client.Patch;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.informer.TypedInformer;
import dev.keelson.orchestrator.client.liveness.PeerReports;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.status.Refusals;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.io.IOException;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalInt;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** Two dual-stack nodes, whose clock stands still, so nothing is repaired by a periodic rewrite. */
class PeerMonitorTest {
  private static final String SERVICE = """
      {clusterIP: '10.96.1.1', clusterIPs: ['10.96.1.1', 'fd00:96::1'], ports: [{port: 80}]}""";
  private static final String[] POD_TRAFFIC = {"udp dport 8472", "ip saddr 10.244.0.0/16", "ip6 saddr fd00::/32"};

  /** With this many, one of two equal endpoints stays unused once in 2^39 runs. */
  private static final int REQUESTS = 40;

  private final MemoryApi api = new MemoryApi();
  private final TestNetwork network = new TestNetwork();
  private final List<AutoCloseable> open = new ArrayList<>(List.of(network));
  private final Map<String, Node> nodes = new HashMap<>();
  private final BlockingQueue<String> reports = new LinkedBlockingQueue<>();
  private final BlockingQueue<Set<String>> changes = new LinkedBlockingQueue<>();
  private final List<PeerMonitor> monitors = new ArrayList<>();
  private volatile boolean apiIsDown;

  @TempDir
  private Path directory;

  @BeforeEach
  void build() throws Exception {
    network.build(2, 2).addSix();
    for (int i = 1; i <= 2; i++) {
      nodes.put("m" + i, Node.of(SampleCluster.read("""
          {metadata: {name: 'm%1$d'}, spec: {podCIDRs: ['10.244.%1$d.0/24', 'fd00:0:%1$d::/64']},
           status: {nodeInfo: {kubeletVersion: 'v2'}, conditions: [{type: 'Ready', status: 'True'}], addresses: [
             {type: 'InternalIP', address: '10.99.0.%1$d'}, {type: 'InternalIP', address: 'fd99::%1$d'}]}}"""
          .formatted(i))));
      start(Answerer.start(network.pod(i, 2), "pod " + i, 8080));
    }
    nodes.values().forEach(node -> api.put(NODES, node.copy().tree()));
  }

  @AfterEach
  void close() throws Exception {
    for (var each : open.reversed()) {
      each.close();
    }
  }

  @ParameterizedTest
  @EnumSource(ProxySettings.Mode.class)
  void a_service_avoids_unreachable_pods_without_the_api_and_uses_them_again(ProxySettings.Mode mode) throws Exception {
    new SampleCluster().service("web", SERVICE).endpoints(8080, "10.244.1.2", "10.244.2.2").put(api);
    startAgents(mode);
    apiIsDown = true;
    drop(POD_TRAFFIC);
    awaitOnM1("! { nft list ruleset; iptables-save; } | grep -w 10.244.2.2");
    for (int i = 0; i < REQUESTS; i++) {
      assertEquals("pod 1 to 10.244.1.3", ask(network.pod(1, 3), "10.96.1.1", 80));
    }
    apiIsDown = false;
    awaitReport("m2");

    network.wire().tools().run("nft", "flush", "ruleset");
    awaitReport("");
    awaitAnswer("pod 2 to 10.244.1.3", network.pod(1, 3), "10.96.1.1", 80);
  }

  /** The client sends nothing, like one that waits for the response to a query. */
  @ParameterizedTest
  @CsvSource({"10.96.1.1, 10.244.2.3, ''", "10.96.1.1, 10.244.2.3, 10.244.1.2", "fd00:96::1, fd00:0:2::3, fd00:0:1::2"})
  void a_waiting_client_is_reset_when_its_unreachable_endpoint_is_withdrawn(String service, String pod, String next)
      throws Exception {
    start(network.pod(2, 3).inside(() -> new ServerSocket(8080)));
    new SampleCluster().service("web", SERVICE).endpoints(8080, pod).put(api);
    startAgents(ProxySettings.Mode.NFTABLES);
    var clients = List.of(connect(network.pod(1, 3), service), connect(network.machine(1), service));
    drop(POD_TRAFFIC);
    awaitReport("m2");
    for (var client : clients) {
      assertOpen(client);
    }

    var changed = new SampleCluster().service("web", SERVICE);
    (next.isEmpty() ? changed.endpoint(8080, pod, "conditions: {ready: false}") : changed.endpoints(8080, next))
        .put(api);
    for (var client : clients) {
      client.setSoTimeout(60_000);
      assertEquals("Connection reset", assertThrows(SocketException.class, client.getInputStream()::read).getMessage());
    }
  }

  @Test
  void a_connection_that_its_client_has_given_up_is_forgotten_with_its_endpoint() throws Exception {
    start(network.pod(2, 3).inside(() -> new ServerSocket(8080)));
    new SampleCluster().service("web", SERVICE).endpoints(8080, "10.244.2.3").put(api);
    startAgents(ProxySettings.Mode.NFTABLES);
    var client = connect(network.pod(1, 3), "10.96.1.1");
    drop(POD_TRAFFIC);
    awaitReport("m2");
    client.close();
    awaitOnM1("conntrack -L --orig-dst 10.96.1.1 | grep FIN_WAIT");

    new SampleCluster().service("web", SERVICE).endpoints(8080, "10.244.1.2").put(api);
    awaitOnM1("! conntrack -L --orig-dst 10.96.1.1 | grep -w 10.244.2.3");
  }

  @Test
  void a_reachable_endpoint_keeps_its_connections_when_it_is_withdrawn() throws Exception {
    start(network.pod(2, 3).inside(() -> new ServerSocket(8080)));
    new SampleCluster().service("web", SERVICE).endpoints(8080, "10.244.2.3").put(api);
    startAgents(ProxySettings.Mode.NFTABLES);
    var client = connect(network.pod(1, 3), "10.96.1.1");
    for (int pod : new int[] {1, 2}) { // the second change shows that the round of the first has ended
      new SampleCluster().service("web", SERVICE).endpoints(8080, "10.244." + pod + ".2").put(api);
      awaitAnswer("pod " + pod + " to 10.244.1.3", network.pod(1, 3), "10.96.1.1", 80);
    }
    assertOpen(client);
  }

  /** Otherwise a node whose link also flaps would count as reachable whenever it becomes Ready again. */
  @Test
  void a_node_that_is_not_ready_is_reported_too() throws Exception {
    startAgents(ProxySettings.Mode.NFTABLES);
    var down = Objects.requireNonNull(nodes.get("m2"));
    down.editStatus().editConditions().getFirst().setStatus("Unknown");
    api.put(NODES, down.copy().tree());
    drop(POD_TRAFFIC);
    awaitReport("m2");
  }

  @Test
  void a_node_that_registers_after_a_reboot_stays_avoided_until_its_pod_network_responds() throws Exception {
    new SampleCluster().service("web", SERVICE).endpoints(8080, "10.244.1.2", "10.244.2.2").put(api);
    startAgents(ProxySettings.Mode.NFTABLES);
    monitors.getLast().close();
    drop(POD_TRAFFIC);
    awaitReport("m2");
    awaitOnM1("! nft list ruleset | grep -w 10.244.2.2");
    changes.clear();

    var rebooted = Objects.requireNonNull(nodes.get("m2"));
    rebooted.editStatus().editNodeInfo().setBootID("second");
    api.put(NODES, rebooted.copy().tree());
    awaitReport("");
    assertEquals(List.of(), List.copyOf(changes));

    network.wire().tools().run("nft", "flush", "ruleset");
    awaitAnswer("pod 2 to 10.244.1.3", network.pod(1, 3), "10.96.1.1", 80);
  }

  @Test
  void routes_return_with_the_network_device() throws Exception {
    startAgents(ProxySettings.Mode.NFTABLES);
    var tools = network.machine(1).tools();
    tools.run("sysctl", "-qw", "net.ipv6.conf.eth0.keep_addr_on_down=1");
    tools.run("ip", "link", "set", "eth0", "down");
    awaitReport("m2");
    tools.run("ip", "link", "set", "eth0", "up");
    awaitAnswer("pod 2 to 10.244.1.3", network.pod(1, 3), "10.244.2.2", 8080);
    awaitReport("");
  }

  @Test
  void a_direct_path_that_fails_is_replaced_by_the_tunnel() throws Exception {
    startAgents(ProxySettings.Mode.NFTABLES);
    drop("ip saddr 10.244.0.0/16");
    awaitAnswer("pod 2 to 10.244.1.0", network.machine(1), "10.244.2.2", 8080);
  }

  /** Only IPv6 fails afterwards, which takes longer to notice than a wrong verdict on IPv4 would. */
  @Test
  void a_node_whose_agent_has_stopped_and_that_has_lost_one_family_is_reachable() throws Exception {
    startAgents(ProxySettings.Mode.NFTABLES);
    monitors.getLast().close();
    drop("ip6 saddr fd00::/16");
    assertEquals(Set.of("fd00:0:2::/64"), changes.take());
    network.wire().tools().run("nft", "flush", "ruleset");
    assertEquals(Set.of(), changes.take());
    assertFalse(reports.contains("m2"));
  }

  private <T extends AutoCloseable> T start(T part) {
    open.add(part);
    return part;
  }

  /** Returns when m1 holds its connections to m2. */
  private void startAgents(ProxySettings.Mode mode) throws Exception {
    var informer = start(TypedInformer.start(api, Node.TYPE, Selection.ALL, new Random(1)));
    var services = start(ServiceCache.start(api, new Random(1)));
    for (int i = 1; i <= 2; i++) {
      var name = "m" + i;
      var tools = network.machine(i).tools();
      var home = directory.resolve(name);
      var settings = new NetworkSettings(name, home.resolve("cni"), home.resolve("state"), home.resolve("addresses"),
          tools, new Annotations(), OptionalInt.empty());
      var routes = start(PodNetwork.start(settings, informer, CompletableFuture.completedFuture(null),
          () -> Instant.EPOCH, new SampleReporter().reporter()));
      var proxy = start(ServiceProxy.start(SampleProxy.settings(name, mode, tools), services, informer,
          () -> Instant.EPOCH, new SampleReporter().reporter()));
      CompletableFuture.allOf(routes.ready(), proxy.ready()).get();
      var last = new AtomicReference<Set<Network>>(Set.of());
      monitors.add(start(PeerMonitor.start(settings, informer, routes.ready(),
          SystemTime.CLOCK, new PeerMonitor.Listener(routes::checkPath, peers -> {
            var unreachable = peers.silentNetworks();
            if (name.equals("m1") && !unreachable.equals(last.getAndSet(unreachable))) {
              changes.add(unreachable.stream().map(Network::toString).collect(Collectors.toSet()));
            }
            proxy.avoid(unreachable);
          }))));
    }
    awaitOnM1("[ $(ss -Htn state established dport " + PeerReports.PORT + " | wc -l) = 2 ]");
    reports.clear();
    changes.clear();
  }

  private void awaitOnM1(String condition) throws Exception {
    network.machine(1).tools().run("timeout", "120", "sh", "-c", "until " + condition + "; do sleep 0.1; done");
  }

  private void drop(String... matches) throws Exception {
    network.wire().tools().runWithInput("table bridge fault { chain c { type filter hook forward priority 0;"
        + String.join(" drop; ", matches) + " drop; }; }", "nft", "-f", "-");
  }

  private void awaitReport(String expected) throws InterruptedException {
    String report;
    do {
      report = reports.take();
    } while (!report.equals(expected));
  }

  private Socket connect(Space from, String address) throws IOException {
    return start(from.inside(() -> new Socket(address, 80)));
  }

  private static void assertOpen(Socket client) throws IOException {
    client.setSoTimeout(100);
    assertThrows(SocketTimeoutException.class, client.getInputStream()::read);
  }

  /** Applies the patches of nodes, and keeps the reports of m1. */
  private final class Annotations extends UnsupportedApi {
    @Override
    public ObjectNode patch(ResourceType type, ObjectKey key, Patch patch) {
      if (apiIsDown) {
        throw Refusals.unavailable("no majority");
      }
      var node = Objects.requireNonNull(nodes.get(key.name()));
      var sent = patch.body().at("/metadata/annotations");
      sent.fieldNames().forEachRemaining(
          name -> node.editMetadata().editAnnotations().put(name, sent.path(name).asText("")));
      api.put(NODES, node.copy().tree());
      if (key.name().equals("m1")) {
        reports.add(node.annotation(PeerReports.UNREACHABLE));
      }
      return node.tree();
    }
  }
}
