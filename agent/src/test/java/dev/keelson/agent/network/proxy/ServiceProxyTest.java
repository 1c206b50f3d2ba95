package dev.keelson.agent.network.proxy;

import static dev.keelson.orchestrator.client.ResourceTypes.NODES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.agent.linux.tool.Answerer;
import dev.keelson.agent.linux.tool.TestNetwork;
import dev.keelson.agent.network.podnetwork.KernelSettings;
import dev.keelson.agent.network.proxy.plan.NodeLocation;
import dev.keelson.agent.network.service.ServiceCache;
import dev.keelson.agent.sample.MemoryApi;
import dev.keelson.agent.sample.SampleReporter;
import dev.keelson.orchestrator.client.Selection;
import dev.keelson.orchestrator.client.informer.TypedInformer;
import dev.keelson.orchestrator.types.core.v1.Node;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The whole proxy, from the API to datagrams. */
class ServiceProxyTest {
  private static final String SPEC = "{clusterIP: '10.96.3.3', ports: [{port: 53, protocol: 'UDP'}]}";

  private static final String WEB = "{clusterIP: '10.96.1.1', ports: [{port: 80}]}";

  /** It takes a moment to write so many. */
  private static final int SERVICES = 1_000;

  /** A minute of silence, or thousands of answers. */
  private static final int QUESTIONS_MAX = 20_000;

  /** Thrown anew, the dice would lead all of them where they were once in 1,000 runs. */
  private static final int CLIENTS = 10;

  private final MemoryApi api = new MemoryApi();
  private final TestNetwork network = new TestNetwork();
  private final List<AutoCloseable> open = new ArrayList<>(List.of(network));

  @BeforeEach
  void build() throws Exception {
    api.put(NODES, SampleCluster.read("{metadata: {name: 'm1'}, spec: {podCIDRs: ['10.244.1.0/24']}}"));
    network.build(1, 3);
    KernelSettings.write(network.machine(1).tools());
    for (int pod = 2; pod <= 3; pod++) {
      open.add(Answerer.start(network.pod(1, pod), "pod " + pod, 8080));
    }
  }

  @AfterEach
  void close() throws Exception {
    for (var each : open.reversed()) {
      each.close();
    }
  }

  private static void put(MemoryApi api, String... endpoints) {
    var cluster = new SampleCluster().service("dns", SPEC).endpoints(8080, endpoints);
    cluster.put(api);
    assertEquals(endpoints.length, cluster.plans().getFirst().everywhere().size());
  }

  /** Does the work while a proxy runs. */
  private void run(Work work) throws Exception {
    var settings = SampleProxy.settings("m1", ProxySettings.Mode.NFTABLES, network.machine(1).tools());
    try (var services = ServiceCache.start(api, new Random(1));
        var nodes = TypedInformer.start(api, Node.TYPE, Selection.ALL, new Random(1));
        var proxy = ServiceProxy.start(settings, services, nodes, () -> Instant.EPOCH,
            new SampleReporter().reporter())) {
      proxy.ready().get();
      work.run();
    }
  }

  private interface Work {
    void run() throws Exception;
  }

  private DatagramSocket client() throws IOException {
    var client = network.pod(1, 4).inside(() -> new DatagramSocket());
    open.add(client);
    client.connect(new InetSocketAddress("10.96.3.3", 53));
    return client;
  }

  @Test
  void a_client_that_never_pauses_is_led_to_the_next_pod() throws Exception {
    put(api, "10.244.1.2");
    run(() -> {
      var client = client();
      assertEquals("pod 2 to 10.244.1.4", until("pod 2 to 10.244.1.4", client));
      put(api, "10.244.1.3");
      assertEquals("pod 3 to 10.244.1.4", until("pod 3 to 10.244.1.4", client));
    });
  }

  @Test
  void clients_stay_with_their_pod_when_the_agent_starts_anew_and_go_on_when_theirs_has_gone() throws Exception {
    put(api, "10.244.1.2", "10.244.1.3");
    var clients = new ArrayList<DatagramSocket>();
    var answers = new ArrayList<String>();
    run(() -> {
      for (int i = 0; i < CLIENTS; i++) {
        clients.add(client());
        answers.add(Answerer.askByDatagram(clients.getLast()));
      }
    });
    run(() -> {
      for (int i = 0; i < CLIENTS; i++) {
        assertEquals(answers.get(i), Answerer.askByDatagram(clients.get(i)));
      }
    });
    new SampleCluster().service("dns", SPEC).endpoints(8080, "10.244.1.3").endpoint(8080, "10.244.1.2",
        "conditions: {ready: false}").put(api);
    run(() -> {
      for (var client : clients) {
        assertEquals("pod 3 to 10.244.1.4", Answerer.askByDatagram(client));
      }
    });
  }

  @Test
  void clients_come_from_where_a_service_allows_and_stay_where_it_says() throws Exception {
    var cluster = new SampleCluster()
        .service("guarded", """
            {type: 'LoadBalancer', clusterIP: '10.96.1.1', loadBalancerSourceRanges: ['10.244.1.4/32'],
             ports: [{port: 80}]}""", "{loadBalancer: {ingress: [{ip: '10.99.0.60'}]}}")
        .endpoints(8080, "10.244.1.2")
        .service("near", "{clusterIP: '10.96.1.2', internalTrafficPolicy: 'Local', ports: [{port: 80}]}")
        .endpoints(8080, "10.244.1.3", "10.244.2.9");
    cluster.put(api);
    assertEquals(2, cluster.plans().size());
    run(() -> {
      assertEquals("pod 2 to 10.244.1.4", Answerer.ask(network.pod(1, 4), "10.99.0.60", 80));
      assertEquals("silence", Answerer.askInVain(network.pod(1, 3), "10.99.0.60", 80));
      assertEquals("pod 2 to 10.244.1.3", Answerer.ask(network.pod(1, 3), "10.96.1.1", 80), "not by the balancer");
      for (int i = 0; i < CLIENTS; i++) {
        assertEquals("pod 3 to 10.244.1.4", Answerer.ask(network.pod(1, 4), "10.96.1.2", 80));
      }
    });
  }

  /** At whatever moment that is, the kernel has all of the old rules or all of the new ones. */
  @Test
  void a_proxy_that_is_killed_while_it_writes_leaves_whole_rules() throws Exception {
    var place = new NodeLocation("m1", "", List.of("10.244.1.0/24"));
    var old = new SampleCluster().service("web", WEB).endpoints(8080, "10.244.1.2");
    var cluster = new SampleCluster().service("web", WEB).endpoints(8080, "10.244.1.3");
    for (int i = 0; i < SERVICES; i++) {
      cluster.service("s" + i, WEB.replace("10.96.1.1", "10.97." + i / 200 + "." + (1 + i % 200)))
          .endpoints(8080, "10.244.1.2");
    }
    var text = SampleProxy.text(cluster, place);
    assertTrue(text.contains("10.97.4.200 . tcp . 80 : goto share-1"));
    for (int round = 0; round < 5; round++) {
      var machine = network.machine(1);
      new SampleProxy(new NftablesBackend(machine.tools()), place).apply(old);
      var writing = new ProcessBuilder("ip", "netns", "exec", machine.name(), "nft", "-f", "-").start();
      try (var input = writing.getOutputStream()) {
        input.write(text.getBytes(StandardCharsets.UTF_8));
      }
      boolean _ = writing.waitFor(20L * round, TimeUnit.MILLISECONDS);
      writing.destroyForcibly().waitFor();
      long known = machine.tools().run("nft", "list", "map", "ip", "keelson-services", "services")
          .split("goto", -1).length - 1L;
      assertTrue(known == 1 || known == SERVICES + 1, () -> known + " services");
      assertEquals(known == 1 ? "pod 2 to 10.244.1.4" : "pod 3 to 10.244.1.4",
          Answerer.ask(network.pod(1, 4), "10.96.1.1", 80));
    }
  }

  /** Asks from the same port again and again; the last answer counts. */
  private static String until(String wanted, DatagramSocket client) throws IOException {
    var answer = "silence";
    for (int i = 0; i < QUESTIONS_MAX && !answer.equals(wanted); i++) {
      try {
        answer = Answerer.askByDatagram(client);
      } catch (SocketTimeoutException lost) {
        answer = "silence"; // the kernel forgot the flow while the answer was on its way
      }
    }
    return answer;
  }
}
