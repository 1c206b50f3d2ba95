package dev.keelson.agent.network.selftest;

import static dev.keelson.orchestrator.client.ResourceTypes.NODES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.agent.linux.tool.TestNetwork;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.network.address.Network;
import dev.keelson.agent.network.dns.ClusterDns;
import dev.keelson.agent.network.policy.NetworkPolicies;
import dev.keelson.agent.network.policy.PolicySettings;
import dev.keelson.agent.network.proxy.EarlyDnsRedirect;
import dev.keelson.agent.network.proxy.SampleCluster;
import dev.keelson.agent.node.readiness.Readiness;
import dev.keelson.agent.sample.MemoryApi;
import dev.keelson.agent.sample.SampleReporter;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.informer.TypedInformer;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.nio.channels.DatagramChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The self-test on a machine that has had no pod yet, and whose network is broken and repaired as operators do. */
class SelfTestTest {
  private static final InetSocketAddress DNS = new InetSocketAddress("10.96.0.10", 10_253);
  private static final SelfTestSettings.Timing HASTY = new SelfTestSettings.Timing(Duration.ofMillis(10), 2);
  private static final String FIREWALL = """
      table inet filter {
        chain %1$s {
          type filter hook %1$s priority 0; policy drop
          ct state established,related accept
          iifname lo accept
        }
      }
      """;

  private final TestNetwork network = new TestNetwork();
  private final Readiness readiness = new Readiness();
  private final Semaphore results = new Semaphore(0);
  private final List<AutoCloseable> open = new ArrayList<>();
  private volatile Set<Check> checks = EnumSet.allOf(Check.class);

  @TempDir
  private Path directory;

  private Tools tools() {
    return network.machine(1).tools();
  }

  @BeforeEach
  void build() throws Exception {
    network.build(1, 0);
    tools().runWithInput("link del cni0\naddr add 10.96.0.10/32 dev lo\n", "ip", "-batch", "-");
    tools().run("sysctl", "-w", "net.ipv4.ip_forward=1", "net.ipv6.conf.all.forwarding=1",
        "net.bridge.bridge-nf-call-iptables=1", "net.bridge.bridge-nf-call-ip6tables=1");
    EarlyDnsRedirect.write(tools(), DNS);
  }

  @AfterEach
  void close() throws Exception {
    for (var each : open.reversed()) {
      each.close();
    }
    network.close();
  }

  private void startDns() throws Exception {
    open.add(network.machine(1).inside(() -> ClusterDns.start(
        DNS, "cluster.local", List::of, InputStream.nullInputStream(), Instant::now, new Random(1))));
  }

  private void start(SelfTestSettings.Timing timing, String... subnets) throws Exception {
    var ranges = Stream.of(subnets).map(subnet -> "[{subnet: '" + subnet + "'}]").toList();
    var configuration = Files.writeString(directory.resolve("conflist"), SampleCluster.read(
        "{name: 'keelson', plugins: [{bridge: 'cni0', mtu: 1450, ipam: {ranges: " + ranges + "}}]}").toString());
    var dns = new SelfTestSettings.Dns(DNS, "cluster.local", () -> network.machine(1).inside(DatagramChannel::open));
    var settings = new SelfTestSettings(configuration, directory, directory.resolve("failed"), Optional.of(dns),
        () -> new SelfTestSettings.Scope(checks, Network.parse("10.244.0.0/16").stream().toList()), timing, tools());
    var now = CompletableFuture.completedFuture(true);
    open.add(SelfTest.start(
        settings, new SelfTest.Start(now, now, results::release), readiness, Instant::now, new Random(1)));
  }

  /** Waits for a result in which exactly these checks have failed, and returns their messages. */
  private String awaitFailures(Check... expected) throws InterruptedException {
    var parts = Stream.of(expected).map(Check::part).sorted().toList();
    results.drainPermits();
    while (true) {
      results.acquire();
      var failures = readiness.failures();
      if (failures.stream().map(message -> message.replaceFirst(" is not working: .*", "")).toList().equals(parts)) {
        return String.join("\n", failures);
      }
    }
  }

  /** Without modprobe, which would affect the whole machine. */
  private void runRemedy(String message) throws Exception {
    tools().run("sh", "-c", Pattern.compile("run \"([^\"]+)\"").matcher(message).results().findFirst().orElseThrow()
        .group(1).replace("modprobe br_netfilter && ", ""));
  }

  @Test
  void a_healthy_node_passes_in_both_families_although_policies_deny_everything() throws Exception {
    startDns();
    var api = new MemoryApi();
    api.put(NODES, SampleCluster.read("{metadata: {name: 'm1'}, spec: {podCIDRs: ['10.244.1.0/24', 'fd00:1::/64']}}"));
    api.put(ResourceTypes.NETWORK_POLICIES, SampleCluster.read("{metadata: {namespace: 'default', name: 'deny'},"
        + " spec: {podSelector: {}, policyTypes: ['Ingress', 'Egress']}}"));
    try (var nodes = TypedInformer.start(api, Node.TYPE, Selection.ALL, new Random(1));
        var policies = NetworkPolicies.start(new PolicySettings("m1", tools()), api, nodes, Instant::now,
            new Random(1), new SampleReporter().reporter())) {
      policies.ready().get();
      start(SelfTestSettings.Timing.DEFAULT, "10.244.1.0/24", "fd00:1::/64");
      results.acquire();
    }
    assertEquals(List.of(), readiness.failures());
    assertTrue(tools().run("nft", "list", "table", "ip6", "keelson-self-test").contains("dnat"));
    var bridge = tools().run("ip", "addr", "show", "cni0");
    assertTrue(bridge.contains("mtu 1450") && bridge.contains("10.244.1.1/24") && bridge.contains("fd00:1::1/64"),
        bridge);
  }

  @Test
  void a_firewall_is_named_and_the_printed_command_cures_it() throws Exception {
    startDns();
    start(HASTY, "10.244.1.0/24");
    awaitFailures();
    tools().runWithInput(FIREWALL.formatted("forward"), "nft", "-f", "-");
    var forward = awaitFailures(Check.FORWARDING);
    assertTrue(forward.contains("\"inet filter forward\" has policy drop") && forward.contains("10.244.0.0/16"),
        forward);
    runRemedy(forward);
    awaitFailures();

    tools().runWithInput(FIREWALL.formatted("input"), "nft", "-f", "-");
    var input = "";
    while (!input.contains("\"inet filter input\" has policy drop")) { // A slow server looks like a dead one.
      input = awaitFailures(Check.DNS);
    }
    runRemedy(input);
    awaitFailures();
  }

  @Test
  void a_bridge_that_bypasses_netfilter_fails_unless_policies_and_proxy_are_off() throws Exception {
    tools().run("sysctl", "-w", "net.bridge.bridge-nf-call-ip6tables=0");
    start(HASTY, "fd00:1::/64");
    var message = awaitFailures(Check.POLICIES, Check.SERVICES);
    checks = EnumSet.of(Check.FORWARDING, Check.DNS);
    awaitFailures();
    checks = EnumSet.allOf(Check.class);
    awaitFailures(Check.POLICIES, Check.SERVICES);
    runRemedy(message);
    awaitFailures();
  }

  @Test
  void a_dead_dns_server_fails_until_it_is_back_and_the_next_agent_would_know() throws Exception {
    start(HASTY, "10.244.1.0/24");
    assertTrue(awaitFailures(Check.DNS).contains("the node's DNS server does not answer"));
    assertTrue(Files.exists(directory.resolve("failed")));
    checks = EnumSet.noneOf(Check.class);
    awaitFailures();
    awaitFailures();
    assertFalse(Files.exists(directory.resolve("failed")));
    checks = EnumSet.allOf(Check.class);
    awaitFailures(Check.DNS);
    startDns();
    awaitFailures();
  }

  @Test
  void a_start_without_checks_removes_the_tables_of_the_previous_agent() throws Exception {
    tools().runWithInput("add table ip keelson-self-test\nadd table ip6 keelson-self-test\n", "nft", "-f", "-");
    checks = EnumSet.noneOf(Check.class);
    start(HASTY, "10.244.1.0/24");
    awaitFailures();
    assertEquals("table ip keelson-reserved", tools().run("nft", "list", "tables").strip());
  }

  @Test
  void damage_to_the_test_itself_is_repaired_and_not_reported() throws Exception {
    var announced = new CopyOnWriteArrayList<String>();
    readiness.onFailure(announced::add);
    checks = EnumSet.complementOf(EnumSet.of(Check.DNS));
    start(new SelfTestSettings.Timing(HASTY.period(), SelfTestSettings.Timing.DEFAULT.failuresMax()), "10.244.1.0/24");
    awaitFailures();
    tools().run("nft", "flush", "ruleset");
    tools().run("ip", "link", "del", "keelson-test2");
    awaitFailures(); // may be of a round that began before
    awaitFailures();
    assertEquals(List.of(), announced);
    assertTrue(tools().run("ip", "link", "show", "keelson-test2").contains("master cni0"));
  }
}
