package dev.keelson.agent.network.policy;

import static dev.keelson.agent.linux.tool.Answerer.ask;
import static dev.keelson.agent.linux.tool.Answerer.askByDatagram;
import static dev.keelson.agent.linux.tool.Answerer.askInVain;
import static dev.keelson.orchestrator.client.ResourceTypes.NETWORK_POLICIES;
import static dev.keelson.orchestrator.client.ResourceTypes.NODES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.agent.linux.tool.Answerer;
import dev.keelson.agent.linux.tool.Space;
import dev.keelson.agent.linux.tool.TestNetwork;
import dev.keelson.agent.network.firewall.Family;
import dev.keelson.agent.network.podnetwork.KernelSettings;
import dev.keelson.agent.network.proxy.ProxySettings;
import dev.keelson.agent.network.proxy.SampleCluster;
import dev.keelson.agent.network.proxy.SampleProxy;
import dev.keelson.agent.network.proxy.ServiceProxy;
import dev.keelson.agent.network.service.ServiceCache;
import dev.keelson.agent.sample.MemoryApi;
import dev.keelson.agent.sample.SampleReporter;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.informer.TypedInformer;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Real packets between the pods of two machines that enforce policies, and a third machine outside. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class WhoReachesWhomTest {
  private static final List<String> CLUSTER = """
      namespace shop {team: 'blue'}
      namespace other {}
      pod shop/web 10.244.1.2 {app: 'web'}
      pod shop/db 10.244.1.3 {app: 'db'} {containers: [{ports: [{name: 'sql', containerPort: 8080}]}]}
      pod shop/shell 10.244.1.4 {app: 'shell'}
      pod shop/web-2 10.244.2.2 {app: 'web'}
      pod other/guest 10.244.2.3 {app: 'web'}
      policy shop/db {podSelector: {matchLabels: {app: 'db'}}, ingress: [{from: [{podSelector: {matchLabels: \
      {app: 'web'}}}], ports: [{port: 'sql'}]}]}
      policy shop/shell {podSelector: {matchLabels: {app: 'shell'}}, policyTypes: ['Ingress', 'Egress'], \
      egress: [{to: [{podSelector: {matchLabels: {app: 'web'}}}], ports: [{port: 8080, endPort: 8081}]}]}
      policy other/guest {podSelector: {}, ingress: [{from: [{namespaceSelector: {matchLabels: {team: 'blue'}}}, \
      {ipBlock: {cidr: '10.99.0.0/24', except: ['10.99.0.0/30']}}]}]}
      """.lines().toList();

  private static final Map<String, String> ADDRESSES = Map.of("web", "10.244.1.2", "db", "10.244.1.3",
      "shell", "10.244.1.4", "web-2", "10.244.2.2", "guest", "10.244.2.3");

  /** Whoever stands on the left asks; {@code +} is an answer. */
  private static final String MATRIX = """
              web    db     shell  web-2  guest
      web     +      +      -      +      +
      db      +      +      -      +      +
      shell   +      -      +      +      -
      web-2   +      +      -      +      +
      guest   +      -      -      +      +
      node    +      +      +      +      -
      outside +      -      -      +      +
      """;

  private final MemoryApi api = new MemoryApi();
  private final List<AutoCloseable> open = new ArrayList<>();
  private final TestNetwork network = new TestNetwork();

  private static String address(String name) {
    return Objects.requireNonNull(ADDRESSES.get(name), name);
  }

  private Space place(String name) {
    return switch (name) {
      case "node" -> network.machine(1);
      case "outside" -> network.machine(4);
      default -> {
        var numbers = address(name).split("\\.", -1);
        yield network.pod(Integer.parseInt(numbers[2]), Integer.parseInt(numbers[3]));
      }
    };
  }

  @BeforeAll
  void build() throws Exception {
    open.add(network);
    network.build(4, 4).connectPods();
    SamplePolicies.parse(CLUSTER).put(api);
    new SampleCluster().service("db", "{clusterIP: '10.96.1.1', ports: [{port: 80}]}").endpoints(8080, "10.244.1.3")
        .put(api);
    for (int machine = 1; machine <= 2; machine++) {
      api.put(NODES, SampleCluster.read(
          "{metadata: {name: 'm%1$d'}, spec: {podCIDRs: ['10.244.%1$d.0/24']}}".formatted(machine)));
    }
    var nodes = start(TypedInformer.start(api, Node.TYPE, Selection.ALL, new Random(1)));
    var services = start(ServiceCache.start(api, new Random(1)));
    for (int machine = 1; machine <= 2; machine++) {
      var tools = network.machine(machine).tools();
      KernelSettings.write(tools);
      start(ServiceProxy.start(SampleProxy.settings("m" + machine, ProxySettings.Mode.NFTABLES, tools),
          services, nodes,
          () -> Instant.EPOCH,
            new SampleReporter().reporter())).ready().get();
      start(NetworkPolicies.start(new PolicySettings("m" + machine, tools), api, nodes, () -> Instant.EPOCH,
          new Random(1),
            new SampleReporter().reporter())).ready().get();
    }
    for (var name : ADDRESSES.keySet()) {
      start(Answerer.start(place(name), name, 8080));
    }
  }

  private <T extends AutoCloseable> T start(T part) {
    open.add(part);
    return part;
  }

  @AfterAll
  void remove() throws Exception {
    for (var each : open.reversed()) {
      each.close();
    }
  }

  @Test
  void an_isolated_pod_has_a_chain() {
    var rules = SamplePolicies.parse(CLUSTER).rules(Family.IPV4).toString();
    assertTrue(rules.contains("@ingress-pods 10.244.1.3 : goto ingress-pod/10.244.1.3\n"), rules);
  }

  @Test
  void the_matrix_holds() throws Exception {
    var lines = MATRIX.lines().map(line -> line.strip().split(" +", -1)).toList();
    var seen = new StringBuilder(MATRIX.lines().findFirst().orElseThrow()).append('\n');
    for (var line : lines.subList(1, lines.size())) {
      var row = new StringBuilder("%-8s".formatted(line[0]));
      for (int i = 1; i < line.length; i++) {
        var asked = lines.getFirst()[i - 1];
        var answer = line[i].equals("+") ? ask(place(line[0]), address(asked), 8080)
            : askInVain(place(line[0]), address(asked), 8080);
        row.append("%-7s".formatted(answer.startsWith(asked + " to ") ? "+" : answer.equals("silence") ? "-" : answer));
      }
      seen.append(row.toString().stripTrailing()).append('\n');
    }
    assertEquals(MATRIX, seen.toString());
  }

  @Test
  void other_ports_and_protocols_are_closed_and_services_open_nothing() throws Exception {
    assertEquals("db to 10.244.1.2", ask(place("web"), "10.96.1.1", 80));
    assertEquals("silence", askInVain(place("guest"), "10.96.1.1", 80));
    assertEquals("silence", askInVain(place("web"), "10.244.1.3", 8081), "nobody is there to refuse");
    assertEquals("refused", ask(place("shell"), "10.244.1.2", 8081), "a range of ports");
    assertEquals("guest to 10.244.1.2", askByDatagram(place("web"), "10.244.2.3", 8080), "no port, no protocol");
  }

  /** Pods on one bridge have such addresses whether the cluster uses IPv6 or not. */
  @Test
  void addresses_that_pods_give_themselves_are_no_way_round() throws Exception {
    var listing = place("db").tools().run("ip", "-6", "-o", "addr", "show", "dev", "eth0", "scope", "link");
    // Not "ip link", which prints an error first while another test's namespace is only half there.
    var device = place("shell").tools().run("ip", "-4", "-o", "addr", "show", "dev", "eth0").split(":", 2)[0];
    var address = Pattern.compile("fe80:[0-9a-f:]+").matcher(listing);
    while (address.find()) {
      assertEquals("silence", askInVain(place("shell"), address.group() + "%" + device, 8080));
    }
  }

  @Test
  void a_pod_that_is_not_known_yet_is_closed_and_then_what_its_policies_say() throws Exception {
    try (var _ = Answerer.start(network.pod(1, 5), "new", 8080)) {
      assertEquals("silence", askInVain(place("web"), "10.244.1.5", 8080));
      assertEquals("silence", askInVain(network.pod(1, 5), "10.244.1.2", 8080));
      SamplePolicies.parse(List.of("pod shop/new 10.244.1.5 {app: 'new'}")).put(api);
      var answer = "silence";
      while (answer.equals("silence")) {
        answer = askInVain(place("web"), "10.244.1.5", 8080);
      }
      assertEquals("new to 10.244.1.2", answer);
    }
  }

  @Test
  void a_policy_that_comes_later_ends_connections_that_it_does_not_allow() throws Exception {
    try (var server = place("web-2").inside(() -> new ServerSocket(7070));
        var client = place("db").inside(() -> connected("10.244.2.2", 7070));
        var accepted = server.accept()) {
      client.getOutputStream().write(1);
      assertEquals(1, accepted.getInputStream().read());
      accepted.setSoTimeout(300);
      SamplePolicies.parse(List.of(
          "policy shop/late {podSelector: {matchLabels: {app: 'db'}}, policyTypes: ['Egress']}")).put(api);
      while (receives(client, accepted)) {
        Thread.onSpinWait();
      }
    } finally {
      api.remove(NETWORK_POLICIES, new ObjectKey("shop", "late"));
      assertEquals("web to 10.244.1.3", ask(place("db"), "10.244.1.2", 8080), "it is asked until it answers");
    }
  }

  private static Socket connected(String address, int port) throws IOException {
    var socket = new Socket();
    socket.connect(new InetSocketAddress(address, port), 20_000);
    return socket;
  }

  private static boolean receives(Socket client, Socket accepted) throws IOException {
    client.getOutputStream().write(2);
    try {
      return accepted.getInputStream().read() == 2;
    } catch (SocketTimeoutException silence) {
      return false;
    }
  }
}
