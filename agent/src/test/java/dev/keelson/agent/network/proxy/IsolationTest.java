package dev.keelson.agent.network.proxy;

import static dev.keelson.agent.linux.tool.Answerer.ask;
import static dev.keelson.agent.linux.tool.Answerer.askInVain;
import static dev.keelson.agent.linux.tool.Answerer.awaitAnswer;
import static dev.keelson.orchestrator.client.ResourceTypes.NODES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.agent.linux.tool.Answerer;
import dev.keelson.agent.linux.tool.Space;
import dev.keelson.agent.linux.tool.TestNetwork;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.network.podnetwork.KernelSettings;
import dev.keelson.agent.network.service.ServiceCache;
import dev.keelson.agent.sample.MemoryApi;
import dev.keelson.agent.sample.SampleReporter;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.informer.TypedInformer;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Pod;
import java.io.IOException;
import java.net.NoRouteToHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** In both proxy modes, with real packets: no service and no host port takes away what belongs to others. */
class IsolationTest {
  private static final String BALANCED = "{loadBalancer: {ingress: [{ip: '%s'}]}}";

  private final MemoryApi api = new MemoryApi();
  private final SampleReporter reports = new SampleReporter();
  private final TestNetwork network = new TestNetwork();
  private final List<AutoCloseable> open = new ArrayList<>(List.of(network));

  @BeforeEach
  void build() throws Exception {
    network.build(1, 3);
    KernelSettings.write(network.machine(1).tools());
    open.add(Answerer.start(network.pod(1, 2), "web", 8080));
    api.put(NODES, SampleCluster.read("""
        {metadata: {name: 'm1'}, spec: {podCIDRs: ['10.244.1.0/24']},
         status: {addresses: [{type: 'InternalIP', address: '10.99.0.1'}]}}"""));
  }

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

  private ServiceProxy start(ProxySettings.Mode mode, Tools tools) {
    return start(ServiceProxy.start(SampleProxy.settings("m1", mode, tools),
        start(ServiceCache.start(api, new Random(1))),
        start(TypedInformer.start(api, Node.TYPE, Selection.ALL, new Random(1))),
        () -> Instant.EPOCH, reports.reporter()));
  }

  private void balanced(String name, int number, String ranges) {
    new SampleCluster().service(name, "{clusterIP: '10.96.1.%d', loadBalancerSourceRanges: %s, ports: [{port: 80}]}"
        .formatted(number, ranges), BALANCED.formatted("10.99.0." + number)).endpoints(8080, "10.244.1.2").put(api);
  }

  private void awaitWeb(ProxySettings.Mode mode, String address) {
    // Like kube-proxy, the iptables mode masquerades even pods that connect to a load balancer.
    var source = mode == ProxySettings.Mode.IPTABLES ? "10.244.1.1" : "10.244.1.4";
    awaitAnswer("web to " + source, network.pod(1, 4), address, 80);
  }

  private void assertClosed(Space client, String address) throws IOException {
    try {
      assertEquals("silence", askInVain(client, address, 80));
    } catch (NoRouteToHostException closed) {
      // The node has forwarded the packet unchanged, and no machine has that address.
    }
  }

  @ParameterizedTest
  @EnumSource
  void source_ranges_hold_in_every_spelling(ProxySettings.Mode mode) throws Exception {
    balanced("odd", 60, "['11.0.0.0/08', ' 10.244.1.5/030 ', '10.244.1.4/32', '11.1.0.0/16', 'FD00::/008']");
    balanced("other-family", 61, "['fd00::/8']");
    start(mode, network.machine(1).tools()).ready().get();
    assertTrue(ask(network.pod(1, 4), "10.99.0.60", 80).startsWith("web to "));
    assertClosed(network.pod(1, 3), "10.99.0.60");
    assertClosed(network.pod(1, 4), "10.99.0.61");
    assertEquals(List.of(), reports.events());
  }

  @ParameterizedTest
  @EnumSource
  void a_service_that_the_kernel_refuses_is_closed_and_all_others_go_on(ProxySettings.Mode mode) throws Exception {
    balanced("before", 60, "[]");
    balanced("refused", 61, "['10.244.1.4/32', '192.0.2.0/24']");
    var proxy = start(mode, network.machine(1).toolsThatRefuse("192.0.2.0"));
    proxy.ready().get();
    assertTrue(reports.nextEvent().startsWith("Warning FailedToWriteRules Service default/refused: "));
    awaitWeb(mode, "10.99.0.60");
    assertClosed(network.pod(1, 3), "10.99.0.61");

    balanced("before", 60, "['192.0.2.0/24']");
    balanced("later", 62, "[]");
    awaitWeb(mode, "10.99.0.62");
    assertTrue(reports.nextEvent().startsWith("Warning FailedToWriteRules Service default/before: "));
    assertClosed(network.pod(1, 4), "10.99.0.60");

    balanced("refused", 61, "['10.244.1.4/32']");
    awaitWeb(mode, "10.99.0.61");
    assertTrue(proxy.isHealthy());
  }

  @Test
  void a_node_that_cannot_write_any_rule_is_not_ready_and_blames_no_service(@TempDir Path directory) throws Exception {
    var broken = Files.createFile(directory.resolve("broken"));
    balanced("web", 60, "[]");
    var proxy = start(ProxySettings.Mode.NFTABLES, network.machine(1).toolsWithout("nft", broken));
    assertTrue(reports.nextHealth().startsWith("failing: nft "));
    assertFalse(proxy.isHealthy());
    Files.delete(broken);
    assertEquals("working", reports.nextHealth());
    awaitWeb(ProxySettings.Mode.NFTABLES, "10.99.0.60");
    assertEquals(List.of(), reports.events());
  }

  @ParameterizedTest
  @EnumSource
  void host_ports_get_only_what_is_meant_for_the_node(ProxySettings.Mode mode) throws Exception {
    var machine = network.machine(1);
    start(Answerer.start(network.pod(1, 3), "host port", 8080));
    start(Answerer.start(machine, "dns", 10_253));
    start(Answerer.start(machine, "agent", 10_250));
    start(Answerer.start(machine, "store", 2379));
    for (var address : List.of("10.96.0.10", "10.99.0.60", "10.99.0.61")) {
      machine.tools().run("ip", "addr", "add", address + "/32", "dev", "lo");
    }
    balanced("web", 60, "[]");
    new SampleCluster().service("idle", "{clusterIP: '10.96.1.61', ports: [{port: 80}]}",
        BALANCED.formatted("10.99.0.61")).put(api);
    var proxy = start(mode, machine.tools());
    proxy.ready().get();
    // What the CNI plugin portmap writes, for every port at once.
    for (var protocol : List.of("tcp", "udp")) {
      machine.tools().run("iptables", "-w", "-t", "nat", "-A", "PREROUTING", "-p", protocol, "-m", "addrtype",
          "--dst-type", "LOCAL", "-j", "DNAT", "--to-destination", "10.244.1.3:8080");
    }
    var client = network.pod(1, 4);
    var answers = new ArrayList<String>();
    for (var place : List.of("10.99.0.1:53", "10.99.0.1:6443", "10.99.0.1:10250", "10.99.0.1:2379", "10.96.0.10:53",
        "10.96.0.10:80", "10.99.0.60:80", "10.99.0.60:81", "10.99.0.61:80")) {
      var halves = place.split(":", 2);
      answers.add(ask(client, halves[0], Integer.parseInt(halves[1])).replaceFirst(" to .*", ""));
    }
    assertEquals(List.of("host port", "host port", "agent", "store", "dns", "refused", "web", "refused", "refused"),
        answers);

    proxy.checkHostPorts(Pod.of(SampleCluster.read("""
        {metadata: {namespace: 'a', name: 'p'},
         spec: {containers: [{ports: [{hostPort: 53}, {hostPort: 6443}, {hostPort: 2379}]}]}}""")));
    assertEquals(List.of("Warning HostPortReserved Pod a/p: Host port 2379 is not forwarded to the pod, because the"
        + " node needs it; choose another port"), reports.events());
  }

  @ParameterizedTest
  @EnumSource
  void dns_pods_behind_the_dns_address_get_its_queries(ProxySettings.Mode mode) throws Exception {
    network.machine(1).tools().run("ip", "addr", "add", "10.96.0.10/32", "dev", "lo");
    new SampleCluster().service("coredns", "{clusterIP: '10.96.0.10', ports: [{port: 53}]}")
        .endpoints(8080, "10.244.1.2").put(api);
    start(mode, network.machine(1).tools()).ready().get();
    assertEquals("web to 10.244.1.4", ask(network.pod(1, 4), "10.96.0.10", 53));
  }
}
