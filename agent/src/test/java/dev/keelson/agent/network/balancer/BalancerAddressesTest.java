package dev.keelson.agent.network.balancer;

import static dev.keelson.agent.linux.tool.Answerer.ask;
import static dev.keelson.orchestrator.client.ResourceTypes.NODES;
import static dev.keelson.orchestrator.client.ResourceTypes.SERVICES;
import static java.util.concurrent.CompletableFuture.completedFuture;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.agent.linux.EtherSocket;
import dev.keelson.agent.linux.tool.Answerer;
import dev.keelson.agent.linux.tool.TestNetwork;
import dev.keelson.agent.network.podnetwork.KernelSettings;
import dev.keelson.agent.network.proxy.ProxySettings;
import dev.keelson.agent.network.proxy.SampleCluster;
import dev.keelson.agent.network.proxy.SampleProxy;
import dev.keelson.agent.network.proxy.ServiceProxy;
import dev.keelson.agent.network.service.ServiceCache;
import dev.keelson.agent.sample.MemoryApi;
import dev.keelson.agent.sample.SampleReporter;
import dev.keelson.base.worker.Wait;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.informer.TypedInformer;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.types.core.v1.Node;
import dev.keelson.orchestrator.types.core.v1.Service;
import dev.keelson.orchestrator.types.discovery.v1.EndpointSlice;
import java.io.IOException;
import java.net.NoRouteToHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class BalancerAddressesTest {
  private static final String STATUS =
      "{loadBalancer: {ingress: [{ip: '%s'}]}, conditions: [{type: 'keelson.dev/Announced', status: 'True'}]}";

  private static final Wait POLL = Wait.forever().every(Duration.ofMillis(50));

  private final MemoryApi api = new MemoryApi();
  private final TestNetwork network = new TestNetwork();
  private final List<AutoCloseable> open = new ArrayList<>(List.of(network));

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

  private static ObjectNode node(int number, boolean ready) {
    return SampleCluster.read("""
        {metadata: {name: 'm%1$d'}, spec: {podCIDRs: ['10.244.%1$d.0/24']},
         status: {conditions: [{type: 'Ready', status: '%2$s'}]}}""".formatted(number, ready ? "True" : "Unknown"));
  }

  private static ObjectNode service(String policy) {
    var service = SampleCluster.read("{spec: {type: 'LoadBalancer', externalTrafficPolicy: '" + policy + "'}}");
    service.set("status", SampleCluster.read(STATUS.formatted("FD99:0::200")));
    return service;
  }

  private static Optional<String> owner(String address, ObjectNode service, List<ObjectNode> slices,
      Set<String> alive) {
    return AddressAssignment.succession(address, Service.of(service), EndpointSlice.TYPE.views(slices), alive).stream()
        .findFirst();
  }

  @Test
  void an_arp_announcement_has_42_bytes() {
    assertEquals(42, Announcement.of("02:00:00:00:00:01", "10.0.0.1").length);
  }

  @Test
  void addresses_are_shared_out_and_only_those_of_a_dead_node_move() {
    var all = Set.of("a", "b", "c");
    var counted = new HashSet<String>();
    for (int i = 0; i < 100; i++) {
      var address = "10.0.0." + i;
      var owner = owner(address, service("Cluster"), List.of(), all).orElseThrow();
      counted.add(owner);
      var others = all.stream().filter(node -> !node.equals("a")).collect(Collectors.toSet());
      var next = owner(address, service("Cluster"), List.of(), others).orElseThrow();
      assertTrue(owner.equals("a") || owner.equals(next), address);
    }
    assertEquals(all, counted);
  }

  @Test
  void who_wants_its_clients_addresses_is_announced_where_it_has_an_endpoint() {
    var slice = SampleCluster.read("""
        {endpoints: [{nodeName: 'a', conditions: {ready: false}}, {nodeName: 'b', conditions: {ready: true}}]}""");
    IntStream.range(0, 20).forEach(i -> assertEquals("b",
        owner("10.0.0." + i, service("Local"), List.of(slice), Set.of("a", "b", "c")).orElseThrow()));
    var ending = SampleCluster.read(
        "{endpoints: [{nodeName: 'a', conditions: {ready: false, serving: true, terminating: true}}]}");
    assertEquals("a", owner("10.0.0.1", service("Local"), List.of(ending), Set.of("a", "b")).orElseThrow());
    assertEquals("b",
        owner("10.0.0.1", service("Local"), List.of(ending, slice), Set.of("a", "b")).orElseThrow());
    assertTrue(owner("10.0.0.1", service("Local"), List.of(), Set.of("a")).isEmpty());
    assertEquals(List.of("fd99::200"), AddressAssignment.addresses(Service.of(service("Cluster"))));
    assertEquals(List.of(), AddressAssignment.addresses(Service.of(SampleCluster.read("""
        {spec: {type: 'LoadBalancer'}, status: {loadBalancer: {ingress: [{ip: '10.0.0.1'}]}}}"""))), "another's");
  }

  @Test
  void an_address_that_the_kernel_refuses_gets_an_event_and_the_others_are_announced() throws Exception {
    network.build(1, 0).addSix();
    new SampleCluster().service("odd", "{type: 'LoadBalancer'}", STATUS.formatted("::"))
        .service("web", "{type: 'LoadBalancer'}", STATUS.formatted("fd99::200")).put(api);
    api.put(NODES, node(1, true));
    var reports = new SampleReporter();
    var announced = new CompletableFuture<Integer>();
    start(BalancerAddresses.start(new BalancerSettings("m1", "10.99.0.1", network.machine(1).tools()),
        start(ServiceCache.start(api, new Random(1))),
        start(TypedInformer.start(api, Node.TYPE, Selection.ALL, new Random(1))),
        completedFuture(null), (device, _) -> announced.complete(device), () -> Instant.EPOCH, reports.reporter()));
    assertTrue(reports.nextEvent().startsWith("Warning FailedToAnnounce Service default/odd: "));
    announced.get();
    assertEquals(Set.of("fd99::200"), new BalancerDevice(network.machine(1).tools()).addresses());
    List.of("odd", "web").forEach(name -> api.remove(SERVICES, new ObjectKey("default", name)));
    network.machine(1).tools().run("timeout", "60", "sh", "-c",
        "while { nft list tables; ip link; } | grep -E 'keelson-(lb|balancers)'; do sleep 0.05; done");
  }

  @Test
  void an_address_for_which_the_card_cannot_answer_is_a_failure_of_its_service(@TempDir Path flag) throws Exception {
    network.build(1, 0).addSix();
    new SampleCluster().service("web", "{type: 'LoadBalancer'}", STATUS.formatted("fd99::200")).put(api);
    api.put(NODES, node(1, true));
    var reports = new SampleReporter();
    var tools = network.machine(1).toolsWithout("sysctl", flag);
    start(BalancerAddresses.start(new BalancerSettings("m1", "10.99.0.1", tools),
        start(ServiceCache.start(api, new Random(1))),
        start(TypedInformer.start(api, Node.TYPE, Selection.ALL, new Random(1))),
        completedFuture(null), (_, _) -> { }, () -> Instant.EPOCH, reports.reporter()));
    var event = reports.nextEvent();
    assertTrue(event.startsWith("Warning FailedToAnnounce Service default/web: ") && event.contains("sysctl"), event);
  }

  @ParameterizedTest
  @ValueSource(strings = {"10.99.0.200", "fd99::200"})
  void an_address_moves_when_its_node_dies_and_a_neighbour_that_knew_it_hears_of_it(String address) throws Exception {
    network.build(3, 1).addSix().connectPods();
    new SampleCluster().service("web", """
            {type: 'LoadBalancer', clusterIP: '10.96.1.1', clusterIPs: ['10.96.1.1', 'fd00:96::1'],
             ports: [{port: 80}]}""", STATUS.formatted(address))
        .endpoints(8080, "10.244.1.2", "10.244.2.2", "fd00:0:1::2", "fd00:0:2::2").put(api);
    api.put(NODES, node(1, true));
    api.put(NODES, node(2, true));
    for (int i = 1; i <= 2; i++) { // the neighbour by which a successor knows that it still receives
      network.machine(i).tools().run("ip", "route", "replace", "default", "via", "10.99.0.3");
    }
    var nodes = start(TypedInformer.start(api, Node.TYPE, Selection.ALL, new Random(1)));
    var services = start(ServiceCache.start(api, new Random(1)));
    var announcers = new ArrayList<BalancerAddresses>();
    for (int i = 1; i <= 2; i++) {
      var machine = network.machine(i);
      KernelSettings.write(machine.tools());
      start(Answerer.start(network.pod(i, 2), "pod " + i, 8080));
      start(Answerer.start(machine, "node " + i, 9090));
      start(ServiceProxy.start(SampleProxy.settings("m" + i, ProxySettings.Mode.NFTABLES, machine.tools()),
          services,
          nodes, () -> Instant.EPOCH,
            new SampleReporter().reporter())).ready().get();
      var settings = new BalancerSettings("m" + i, "10.99.0." + i, machine.tools());
      announcers.add(start(BalancerAddresses.start(settings, services, nodes, completedFuture(null),
          (device, frame) -> machine.inside(() -> {
            EtherSocket.send(device, frame);
            return frame;
          }), () -> Instant.EPOCH,
            new SampleReporter().reporter())));
    }
    int owner = owner(address, service("Cluster"), List.of(), Set.of("m1", "m2")).orElseThrow()
        .equals("m1") ? 1 : 2;
    assertTrue(firstAnswer(address).startsWith("pod "));
    assertEquals("refused", ask(network.machine(3), address, 9090), "the node's own");
    assertEquals(card(owner), known(address));

    pullCableAndPlugItIn(address, owner, announcers.get(2 - owner));

    api.put(NODES, node(owner, false));
    awaitKnown(address, 3 - owner);
    assertTrue(ask(network.machine(3), address, 80).startsWith("pod "));

    api.put(NODES, node(owner, true));
    awaitKnown(address, owner);
    stopStandIn(address, owner, announcers.get(2 - owner));
  }

  /** A stopped agent could not give the address back when the owner returns. */
  private void stopStandIn(String address, int owner, BalancerAddresses successor) throws Exception {
    var successorsDevice = new BalancerDevice(network.machine(3 - owner).tools());
    POLL.until(() -> successor.probedHolder(address).isPresent() && successorsDevice.addresses().isEmpty());
    network.machine(owner).tools().run("tc", "qdisc", "add", "dev", "eth0", "root", "pfifo", "limit", "0");
    awaitKnown(address, 3 - owner);
    successor.close();
    assertEquals(Set.of(), successorsDevice.addresses());
  }

  /** The owner's node stays Ready and notices nothing, so only its successor's probes can move the address. */
  private void pullCableAndPlugItIn(String address, int owner, BalancerAddresses successor) throws Exception {
    POLL.until(() -> successor.probedHolder(address).isPresent());
    var successorsDevice = new BalancerDevice(network.machine(3 - owner).tools());
    assertEquals(Set.of(), successorsDevice.addresses());
    var tools = network.machine(owner).tools();
    long start = System.nanoTime();
    tools.run("tc", "qdisc", "add", "dev", "eth0", "root", "pfifo", "limit", "0");
    awaitKnown(address, 3 - owner);
    System.out.printf("%s moved %d ms after its node was cut off%n", address, (System.nanoTime() - start) / 1_000_000);

    tools.run("tc", "qdisc", "del", "dev", "eth0", "root");
    POLL.until(() -> successorsDevice.addresses().isEmpty());
    awaitKnown(address, owner);
  }

  /** Nothing is sent meanwhile that would ask for the address. */
  private void awaitKnown(String address, int machine) throws Exception {
    var card = card(machine);
    POLL.until(() -> known(address).equals(card));
  }

  /** Until a machine has the address, the kernel tells who asks after three seconds that there is no way. */
  private String firstAnswer(String address) throws IOException {
    while (true) {
      try {
        return ask(network.machine(3), address, 80);
      } catch (NoRouteToHostException nobody) {
        Thread.onSpinWait();
      }
    }
  }

  private String card(int machine) throws Exception {
    return network.machine(machine).tools().run("ip", "-o", "link", "show", "dev", "eth0")
        .replaceFirst("(?s).*link/ether ([0-9a-f:]+).*", "$1");
  }

  /** By which card the machine outside knows the address. */
  private String known(String address) throws Exception {
    return network.machine(3).tools().run("ip", "neigh", "show", address)
        .replaceFirst("(?s).*lladdr ([0-9a-f:]+).*", "$1");
  }
}
