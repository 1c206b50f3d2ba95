package dev.keelson.agent.network.balancer;

import static dev.keelson.orchestrator.client.ResourceTypes.NODES;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.agent.linux.tool.TestNetwork;
import dev.keelson.agent.network.proxy.SampleCluster;
import dev.keelson.agent.network.service.ServiceCache;
import dev.keelson.agent.sample.MemoryApi;
import dev.keelson.agent.sample.SampleReporter;
import dev.keelson.base.worker.Wait;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.informer.TypedInformer;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Service;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Three nodes that all stay Ready, one address, and a fourth machine as their gateway. */
class SuccessionTest {
  private static final Wait POLL = Wait.forever().every(Duration.ofMillis(50));
  private static final String ADDRESS = "10.99.0.200";
  private static final String SPEC = "{type: 'LoadBalancer', ports: [{port: 80}]}";
  private static final String STATUS = """
      {loadBalancer: {ingress: [{ip: '10.99.0.200'}]}, conditions: [{type: 'keelson.dev/Announced', status: 'True'}]}
      """;

  /** A successor has probed more than twice as often as it takes to stand in. */
  private static final int PROBES = 2 * Standby.MISSES + 2;
  private static final int ARP_SENDER = 22;

  private final MemoryApi api = new MemoryApi();
  private final TestNetwork network = new TestNetwork();
  private final List<AutoCloseable> open = new ArrayList<>(List.of(network));
  private final Map<Integer, BalancerAddresses> agents = new HashMap<>();
  private final Set<Integer> announcers = ConcurrentHashMap.newKeySet();
  private final Set<String> announced = ConcurrentHashMap.newKeySet();
  private volatile Instant now = Instant.EPOCH;
  private int owner;
  private int first;

  @BeforeEach
  void start() throws Exception {
    network.build(4, 0);
    new SampleCluster().service("web", SPEC, STATUS).put(api);
    IntStream.rangeClosed(1, 3).forEach(i -> api.put(NODES, SampleCluster.read(
        "{metadata: {name: '" + i + "'}, status: {conditions: [{type: 'Ready', status: 'True'}]}}")));
    var nodes = keep(TypedInformer.start(api, Node.TYPE, Selection.ALL, new Random(1)));
    var services = keep(ServiceCache.start(api, new Random(1)));
    for (int i : List.of(1, 2, 3)) {
      var tools = network.machine(i).tools();
      tools.run("ip", "route", "replace", "default", "via", "10.99.0.4");
      agents.put(i, keep(BalancerAddresses.start(new BalancerSettings("" + i, "10.99.0." + i, tools), services, nodes,
          completedFuture(null), (_, frame) -> note(i, frame), () -> now, new SampleReporter().reporter())));
    }
    var line = AddressAssignment.succession(ADDRESS, Service.create(), List.of(), Set.of("1", "2", "3"));
    owner = Integer.parseInt(line.get(0));
    first = Integer.parseInt(line.get(1));
    POLL.until(() -> agents.values().stream().filter(agent -> agent.probedHolder(ADDRESS).isPresent()).count() >= 2);
  }

  @AfterEach
  void close() throws Exception {
    for (var each : open.reversed()) {
      each.close();
    }
  }

  @Test
  void a_successor_that_receives_nothing_does_not_stand_in() throws Exception {
    filter("oifname " + port(first) + " drop");
    awaitProbes(first, "arp daddr ip " + ADDRESS);
    assertEquals(Set.of(owner), announcers);
  }

  @Test
  void a_successor_that_is_cut_off_from_the_owner_alone_stands_in_only_when_the_owner_dies() throws Exception {
    filter("iifname { %1$s, %2$s } oifname { %1$s, %2$s } drop".formatted(port(owner), port(first)));
    awaitProbes(first, "arp daddr ip " + ADDRESS);
    assertEquals(Set.of(owner), announcers);
    network.wire().tools().run("ip", "link", "set", port(owner), "down");
    awaitAnnouncer(first);
  }

  @Test
  void an_owner_that_receives_nothing_does_not_draw_the_clients_back() throws Exception {
    filter("oifname " + port(owner) + " drop");
    awaitAnnouncer(first);
    announcers.remove(owner);
    awaitProbes(owner, "arp daddr ip 10.99.0.4");
    assertEquals(Set.of(first), announcers);
  }

  @Test
  void an_owner_that_reaches_no_endpoint_leaves_the_address_to_its_successor() throws Exception {
    new SampleCluster().service("web", SPEC, STATUS).endpoint(80, "10.244.9.2", "nodeName: '" + first + "'").put(api);
    Objects.requireNonNull(agents.get(owner)).setPeers(Set.of("" + first), Set.of());
    awaitAnnouncer(first);
  }

  @Test
  void the_node_with_the_only_endpoint_takes_the_address_when_it_cannot_reach_the_owner() throws Exception {
    new SampleCluster().service("web", SPEC, STATUS).endpoint(80, "10.244.9.2", "nodeName: '" + first + "'").put(api);
    Objects.requireNonNull(agents.get(first)).setPeers(Set.of("" + owner), Set.of());
    awaitAnnouncer(first);
  }

  @Test
  void an_owner_leaves_the_clients_to_a_lost_node_until_it_has_an_endpoint_itself() throws Exception {
    api.put(NODES, SampleCluster.read("{metadata: {name: 'lost'}}"));
    new SampleCluster().service("web", SPEC, STATUS)
        .endpoint(80, "10.244.9.2", "nodeName: 'lost', conditions: {ready: false}").put(api);
    Objects.requireNonNull(agents.get(owner)).setPeers(Set.of("lost"), Set.of());
    awaitOwnersAddresses(Set.of());

    new SampleCluster().service("web", SPEC, STATUS).endpoint(80, "10.244.9.3", "nodeName: '" + owner + "'").put(api);
    awaitOwnersAddresses(Set.of(ADDRESS));
  }

  @Test
  void a_lost_node_keeps_the_address_for_its_own_endpoint_only_while_it_reaches_no_other_node() throws Exception {
    new SampleCluster().service("web", SPEC, STATUS).endpoint(80, "10.244.9.2", "nodeName: '" + owner + "'").put(api);
    api.put(NODES, SampleCluster.read("""
        {metadata: {name: '%d'}, status: {conditions: [{type: 'Ready', status: 'Unknown', reason: 'MachineLost'}]}}
        """.formatted(owner)));
    awaitOwnersAddresses(Set.of());

    var agent = Objects.requireNonNull(agents.get(owner));
    var others = agents.keySet().stream().filter(i -> i != owner).map(String::valueOf).collect(Collectors.toSet());
    agent.setPeers(others, Set.of());
    awaitOwnersAddresses(Set.of(ADDRESS));

    agent.setPeers(Set.of(), others);
    awaitOwnersAddresses(Set.of());
  }

  /** The owner's view never changes here, so only the other node can correct the clients. */
  @Test
  void a_node_that_leaves_the_line_of_an_address_points_the_clients_to_its_holder() throws Exception {
    var agent = Objects.requireNonNull(agents.get(first));
    var ownersCard = agent.probedHolder(ADDRESS).orElseThrow();
    new SampleCluster().service("web", SPEC, STATUS).endpoint(80, "10.244.9.2", "nodeName: '" + first + "'").put(api);
    agent.setPeers(Set.of("" + owner), Set.of());
    awaitAnnouncer(first);

    new SampleCluster().service("web", SPEC, STATUS).endpoint(80, "10.244.9.2", "nodeName: '" + owner + "'").put(api);
    POLL.until(() -> announced.contains(first + " for " + ownersCard));
  }

  private void note(int machine, byte[] arp) {
    announcers.add(machine);
    announced.add(machine + " for " + HexFormat.ofDelimiter(":").formatHex(arp, ARP_SENDER, ARP_SENDER + 6));
  }

  private <T extends AutoCloseable> T keep(T part) {
    open.add(part);
    return part;
  }

  private static String port(int machine) {
    return "v" + (machine - 1);
  }

  private void filter(String rule) throws Exception {
    network.wire().tools().runWithInput(
        "table bridge fault { chain c { type filter hook forward priority 0; " + rule + "; }; }", "nft", "-f", "-");
  }

  private void awaitOwnersAddresses(Set<String> expected) throws Exception {
    var device = new BalancerDevice(network.machine(owner).tools());
    POLL.until(() -> device.addresses().equals(expected));
  }

  private void awaitAnnouncer(int machine) throws InterruptedException {
    POLL.until(() -> announcers.contains(machine));
  }

  /** Returns when the machine has sent enough of these frames to have acted on their silence. */
  private void awaitProbes(int machine, String match) throws Exception {
    var wire = network.wire().tools();
    wire.runWithInput(
        "table bridge count { chain c { type filter hook prerouting priority 0; iifname %s %s counter; }; }"
        .formatted(port(machine), match), "nft", "-f", "-");
    POLL.until(() -> {
      var counter = wire.run("nft", "list", "table", "bridge", "count");
      if (Integer.parseInt(counter.replaceFirst("(?s).*packets (\\d+).*", "$1")) >= PROBES) {
        return true;
      }
      now = now.plusSeconds(60); // so that an owner repeats its announcement
      return false;
    });
  }
}
