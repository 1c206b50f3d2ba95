package dev.keelson.agent.network.dns;

import static dev.keelson.orchestrator.client.ResourceTypes.NODES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.agent.linux.tool.Answerer;
import dev.keelson.agent.linux.tool.TestNetwork;
import dev.keelson.agent.linux.tool.Tools;
import dev.keelson.agent.network.proxy.EarlyDnsRedirect;
import dev.keelson.agent.network.proxy.ProxySettings;
import dev.keelson.agent.network.proxy.SampleCluster;
import dev.keelson.agent.network.proxy.SampleProxy;
import dev.keelson.agent.network.proxy.ServiceProxy;
import dev.keelson.agent.network.service.ServiceCache;
import dev.keelson.agent.pod.environment.NodeResolvers;
import dev.keelson.agent.program.DnsMain;
import dev.keelson.agent.sample.MemoryApi;
import dev.keelson.agent.sample.SampleReporter;
import dev.keelson.agent.sample.UnsupportedApi;
import dev.keelson.orchestrator.client.ListResult;
import dev.keelson.orchestrator.client.ResourceType;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.Unreachable;
import dev.keelson.orchestrator.client.informer.TypedInformer;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.io.IOException;
import java.net.ConnectException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** The DNS server as a process on a machine of its own, asked by a pod at the cluster's DNS address. */
class DnsProcessTest {
  private static final InetSocketAddress QUERIED = new InetSocketAddress("10.96.0.10", 53);
  private static final InetSocketAddress LISTENING = new InetSocketAddress("10.96.0.10", 10_253);

  private final MemoryApi api = new MemoryApi();
  private final SampleReporter reports = new SampleReporter();
  private final TestNetwork network = new TestNetwork();

  @TempDir
  private Path directory;

  @BeforeEach
  void build() throws Exception {
    network.build(1, 1);
    api.put(NODES, SampleCluster.read("{metadata: {name: 'm1'}, spec: {podCIDRs: ['10.244.1.0/24']}}"));
    service("10.96.1.1");
  }

  @AfterEach
  void close() throws IOException {
    DnsProgram.stop(directory.resolve("dns.sock"));
    network.close();
  }

  private void service(String address) {
    new SampleCluster().service("web", "{clusterIP: '%1$s', clusterIPs: ['%1$s']}".formatted(address)).put(api);
  }

  private DnsSettings settings() {
    return new DnsSettings(LISTENING, "cluster.local", NodeResolvers.of(directory.resolve("resolv.conf").toString()),
        network.machine(1).tools());
  }

  private DnsProcess start(ServiceCache services) {
    return DnsProcess.start(settings(), DnsMain.class, directory.resolve("dns.sock"), services, reports);
  }

  private DnsSwitch newSwitch(ServiceCache services) {
    return new DnsSwitch(settings(), DnsMain.class, directory.resolve("dns.sock"), directory.resolve("off"), services,
        reports);
  }

  private List<ProcessHandle> servers() throws Exception {
    return Tools.HOST.run("ip", "netns", "pids", network.machine(1).name()).lines()
        .flatMap(pid -> ProcessHandle.of(Long.parseLong(pid)).stream())
        .filter(process -> process.info().command().orElse("").endsWith("/java")).toList();
  }

  private String ask(String name) throws IOException {
    return query(name + ".cluster.local.").getSection(Section.ANSWER).getFirst().rdataToString();
  }

  private Message query(String name) throws IOException {
    try (var pod = network.pod(1, 2).inside(() -> new DatagramSocket())) {
      pod.connect(QUERIED);
      pod.setSoTimeout(20_000);
      var wire = Message.newQuery(Record.newRecord(Name.fromString(name), Type.A, DClass.IN)).toWire();
      pod.send(new DatagramPacket(wire, wire.length));
      var packet = new DatagramPacket(new byte[512], 512);
      pod.receive(packet);
      return new Message(Arrays.copyOf(packet.getData(), packet.getLength()));
    }
  }

  @Test
  void answers_without_an_agent_until_the_server_of_the_next_agent_takes_over() throws Exception {
    try (var services = ServiceCache.start(api, new Random(1));
        var nodes = TypedInformer.start(api, Node.TYPE, Selection.ALL, new Random(1));
        var proxy = ServiceProxy.start(
            SampleProxy.settings("m1", ProxySettings.Mode.NFTABLES, network.machine(1).tools()), services, nodes,
            () -> Instant.EPOCH, reports.reporter());
        var dns = start(services)) {
      proxy.ready().get();
      dns.ready().get();
      var rules = network.machine(1).tools().run("nft", "list", "ruleset");
      EarlyDnsRedirect.write(network.machine(1).tools(), LISTENING);
      assertEquals(rules, network.machine(1).tools().run("nft", "list", "ruleset"));
      assertEquals("10.96.0.10", ask("ns.dns"));
    }
    service("10.96.1.2");
    var first = servers().getFirst();
    try (var _ = Answerer.start(network.machine(1), "a pod with hostNetwork", 53)) {
      assertEquals("10.96.1.1", ask("web.default.svc"));
    }
    try (var services = ServiceCache.start(api, new Random(1)); var dns = start(services)) {
      dns.ready().get();
      first.onExit().get();
      assertEquals("10.96.1.2", ask("web.default.svc"));
    }
  }

  @Test
  void disabled_dns_leaves_no_process_and_no_address_and_can_be_enabled_again() throws Exception {
    try (var services = ServiceCache.start(api, new Random(1))) {
      try (var dns = newSwitch(services)) {
        assertTrue(dns.resume());
        dns.ready().get();
        dns.set(false).get();
      }
      assertEquals(List.of(), servers());
      assertEquals("", network.machine(1).tools().run("ip", "addr", "show", "to", "10.96.0.10"));
      try (var dns = newSwitch(services)) {
        assertFalse(dns.resume(), "the next agent remembers");
        dns.set(true).get();
        dns.ready().get();
      }
      EarlyDnsRedirect.write(network.machine(1).tools(), LISTENING);
      assertEquals("10.96.1.1", ask("web.default.svc"));
      assertFalse(Files.exists(directory.resolve("off")));
    }
  }

  /** As after a boot while the control plane is down, on a machine whose own resolver has port 53 of all addresses. */
  @Test
  void without_an_api_server_it_forwards_to_the_name_servers_that_the_node_has_now() throws Exception {
    var machine = network.machine(1);
    var unreachable = new UnsupportedApi() {
      @Override
      public ListResult list(ResourceType type, Selection selection) {
        throw new Unreachable("connection refused", new ConnectException());
      }
    };
    try (var services = ServiceCache.start(unreachable, new Random(1)); var dns = start(services)) {
      EarlyDnsRedirect.write(machine.tools(), LISTENING);
      dns.listening().get();
      try (var _ = new SampleUpstream(machine.inside(() -> new DatagramSocket(53)))) {
        assertEquals(Rcode.SERVFAIL, query("example.test.").getRcode());
        Files.writeString(directory.resolve("resolv.conf"), "nameserver 10.96.0.10\nnameserver 127.0.0.1\n");
        while (query("example.test.").getRcode() != Rcode.NOERROR) {
          Thread.onSpinWait();
        }
        assertEquals(Rcode.SERVFAIL, query("web.default.svc.cluster.local.").getRcode());
        assertFalse(dns.ready().isDone());
      }
    }
  }

  @Test
  void a_server_that_cannot_start_is_reported_and_one_that_is_killed_or_hangs_is_replaced() throws Exception {
    var blocker = network.machine(1).inside(() -> new ServerSocket(10_253));
    try (var services = ServiceCache.start(api, new Random(1)); var _ = start(services)) {
      try (blocker) {
        assertTrue(reports.nextHealth().endsWith("Address already in use"));
      }
      assertEquals("working", reports.nextHealth());
      var first = servers().getFirst();
      first.destroyForcibly();
      first.onExit().get();
      while (!network.machine(1).tools().run("ss", "-Hlx").contains("dns.sock")) {
        Thread.onSpinWait();
      }
      assertEquals(1, servers().size());
    }
    var hanging = servers().getFirst();
    Tools.HOST.run("kill", "-STOP", Long.toString(hanging.pid()));
    try (var services = ServiceCache.start(api, new Random(1)); var _ = start(services)) {
      hanging.onExit().get();
    } finally {
      hanging.destroyForcibly();
    }
  }
}
