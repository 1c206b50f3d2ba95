package dev.keelson.agent.network.proxy;

import static dev.keelson.agent.linux.tool.Answerer.ask;
import static dev.keelson.agent.linux.tool.Answerer.askByDatagram;
import static dev.keelson.agent.linux.tool.Answerer.askInVain;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.agent.linux.tool.Answerer;
import dev.keelson.agent.linux.tool.TestNetwork;
import dev.keelson.agent.network.podnetwork.KernelSettings;
import dev.keelson.agent.network.proxy.iptables.Layout;
import dev.keelson.agent.network.proxy.plan.NodeLocation;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

/** Real packets through the kernel's rules: two machines with the rules and two pods each, a third without. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class PacketsTest {
  /** Of two equal endpoints one stays unheard once in 2^39 runs. */
  private static final int QUESTIONS = 40;

  private final List<AutoCloseable> open = new ArrayList<>();
  private final TestNetwork network = new TestNetwork();
  private List<SampleProxy> proxies = List.of();

  @BeforeAll
  void build() throws Exception {
    network.build(3, 2).addSix().connectPods();
    for (int machine = 1; machine <= 2; machine++) {
      KernelSettings.write(network.machine(machine).tools());
      for (int pod = 2; pod <= 3; pod++) {
        open.add(Answerer.start(network.pod(machine, pod), "pod " + machine + "." + pod, 8080));
      }
    }
    proxies = List.of(proxy(1), proxy(2));
  }

  @AfterAll
  void remove() throws Exception {
    for (var each : open) {
      each.close();
    }
    network.close();
  }

  private SampleProxy proxy(int machine) {
    return new SampleProxy(new NftablesBackend(network.machine(machine).tools()), place(machine));
  }

  private static NodeLocation place(int machine) {
    return new NodeLocation(
        "m" + machine, "", List.of("10.244." + machine + ".0/24", "fd00:0:" + machine + "::/64"));
  }

  private void apply(SampleCluster cluster) throws Exception {
    for (var proxy : proxies) {
      proxy.apply(cluster);
    }
    var text = SampleProxy.text(cluster, SampleCluster.PLACE);
    Pattern.compile("(?:goto|jump) ([\\w/.-]+)").matcher(text).results().forEach(use ->
        assertTrue(text.contains("\nadd chain ip keelson-services " + use.group(1)), () -> "no chain " + use.group(1)));
  }

  private static Set<String> answers(Callable<String> question) throws Exception {
    var answers = new TreeSet<String>();
    for (int i = 0; i < QUESTIONS; i++) {
      answers.add(question.call());
    }
    return answers;
  }

  private static Set<String> set(String... answers) {
    return new TreeSet<>(Arrays.asList(answers));
  }

  @Test
  void a_service_leads_to_each_of_its_pods_and_pods_see_each_other() throws Exception {
    apply(new SampleCluster()
        .service("web", "{clusterIP: '10.96.1.1', ports: [{port: 80}, {name: 'u', protocol: 'UDP', port: 80}]}")
        .endpoints(8080, "10.244.1.2", "10.244.2.2"));
    assertEquals(set("pod 1.2 to 10.244.1.3", "pod 2.2 to 10.244.1.3"),
        answers(() -> ask(network.pod(1, 3), "10.96.1.1", 80)));
    assertEquals(set("pod 1.2 to 10.244.1.3", "pod 2.2 to 10.244.1.3"),
        answers(() -> askByDatagram(network.pod(1, 3), "10.96.1.1", 80)));
    // A pod that is led to itself cannot answer to its own address.
    assertEquals(set("pod 1.2 to 10.244.1.1", "pod 2.2 to 10.244.1.2"),
        answers(() -> ask(network.pod(1, 2), "10.96.1.1", 80)));
    assertEquals("refused", ask(network.pod(1, 2), "10.96.1.1", 81));
  }

  @Test
  void services_of_ipv6_do_the_same() throws Exception {
    apply(new SampleCluster().service("web", "{clusterIP: 'fd00:96::1', ports: [{port: 80, nodePort: 30086}]}")
        .endpoints(8080, "fd00:0:1::2", "fd00:0:2::2"));
    assertEquals(set("pod 1.2 to fd00:0:1:0:0:0:0:3", "pod 2.2 to fd00:0:1:0:0:0:0:3"),
        answers(() -> ask(network.pod(1, 3), "fd00:96::1", 80)));
    assertEquals(set("pod 1.2 to fd00:0:1:0:0:0:0:1", "pod 2.2 to fd99:0:0:0:0:0:0:1"),
        answers(() -> ask(network.machine(3), "fd99::1", 30086)));
    assertEquals("refused", ask(network.pod(1, 2), "fd00:96::1", 81));
  }

  /** Each within six standard deviations of its third. */
  @Test
  void pods_get_equal_shares() throws Exception {
    apply(new SampleCluster().service("dns", "{clusterIP: '10.96.1.1', ports: [{protocol: 'UDP', port: 53}]}")
        .endpoints(8080, "10.244.1.2", "10.244.2.2", "10.244.2.3"));
    var counts = new TreeMap<String, Integer>();
    for (int i = 0; i < 600; i++) {
      counts.merge(askByDatagram(network.pod(1, 3), "10.96.1.1", 53), 1, Integer::sum);
    }
    assertEquals(3, counts.size(), counts::toString);
    counts.values().forEach(count -> assertEquals(200, count, 70, counts::toString));
  }

  @Test
  void a_port_of_any_node_leads_to_all_pods_from_outside_and_from_the_node_itself() throws Exception {
    apply(new SampleCluster().service("web", "{clusterIP: '10.96.1.1', ports: [{port: 80, nodePort: 30080}]}")
        .endpoints(8080, "10.244.1.2", "10.244.2.2"));
    assertEquals(set("pod 1.2 to 10.244.1.1", "pod 2.2 to 10.99.0.1"),
        answers(() -> ask(network.machine(3), "10.99.0.1", 30080)));
    assertEquals(set("pod 1.2 to 10.244.1.1", "pod 2.2 to 10.99.0.1"),
        answers(() -> ask(network.machine(1), "127.0.0.1", 30080)));
    assertEquals(set("pod 1.2 to 10.99.0.2", "pod 2.2 to 10.244.2.1"),
        answers(() -> ask(network.machine(2), "10.96.1.1", 80)));
  }

  @Test
  void without_endpoints_everybody_is_refused_at_once_and_served_when_there_is_one() throws Exception {
    var spec = "{clusterIP: '10.96.1.1', externalIPs: ['10.99.0.50'], ports: [{port: 80, nodePort: 30080}]}";
    apply(new SampleCluster().service("web", spec));
    assertEquals(set("refused"), answers(() -> askInVain(network.pod(1, 2), "10.96.1.1", 80)));
    assertEquals("refused", ask(network.machine(1), "10.96.1.1", 80));
    assertEquals("refused", ask(network.machine(3), "10.99.0.1", 30080));
    assertEquals("refused", ask(network.pod(1, 2), "10.99.0.50", 80));
    apply(new SampleCluster().service("web", spec).endpoints(8080, "10.244.2.3"));
    assertEquals("pod 2.3 to 10.244.1.2", ask(network.pod(1, 2), "10.96.1.1", 80));
    assertEquals("pod 2.3 to 10.244.1.2", ask(network.pod(1, 2), "10.99.0.50", 80));
    assertEquals("pod 2.3 to 10.99.0.1", ask(network.machine(3), "10.99.0.1", 30080));
  }

  @Test
  void a_client_stays_with_its_pod_while_others_come_and_go() throws Exception {
    var spec = "{clusterIP: '10.96.1.1', sessionAffinity: 'ClientIP', ports: [{port: 80}]}";
    apply(new SampleCluster().service("web", spec).endpoints(8080, "10.244.1.2", "10.244.2.2"));
    var mine = answers(() -> ask(network.pod(1, 3), "10.96.1.1", 80));
    assertEquals(1, mine.size(), mine::toString);
    apply(new SampleCluster().service("web", spec).endpoints(8080, "10.244.1.2", "10.244.2.2", "10.244.2.3"));
    assertEquals(mine, answers(() -> ask(network.pod(1, 3), "10.96.1.1", 80)));
    // So it does when the agent starts anew.
    proxies = List.of(proxy(1), proxies.get(1));
    apply(new SampleCluster().service("web", spec).endpoints(8080, "10.244.1.2", "10.244.2.2", "10.244.2.3"));
    assertTrue(network.machine(1).tools().run("nft", "list", "table", "ip", "keelson-services")
        .contains("elements = { 10.244.1.3 timeout 3h expires "));
    assertEquals(mine, answers(() -> ask(network.pod(1, 3), "10.96.1.1", 80)));
    apply(new SampleCluster().service("web", spec).endpoints(8080, "10.244.2.3"));
    assertEquals(set("pod 2.3 to 10.244.1.3"), answers(() -> ask(network.pod(1, 3), "10.96.1.1", 80)));
  }

  @Test
  void who_wants_the_clients_address_gets_it_from_its_own_node_alone() throws Exception {
    var spec = "{clusterIP: '10.96.1.1', externalTrafficPolicy: 'Local', ports: [{port: 80, nodePort: 30080}]}";
    apply(new SampleCluster().service("web", spec)
        .endpoints(8080, "10.244.1.2", "10.244.1.3"));
    assertEquals(set("pod 1.2 to 10.99.0.3", "pod 1.3 to 10.99.0.3"),
        answers(() -> ask(network.machine(3), "10.99.0.1", 30080)));
    assertEquals("silence", askInVain(network.machine(3), "10.99.0.2", 30080));
    assertEquals(set("pod 1.2 to 10.99.0.2", "pod 1.3 to 10.99.0.2"),
        answers(() -> ask(network.machine(2), "10.99.0.2", 30080)));
  }

  @Test
  void the_kernel_takes_rules_for_both_kinds_of_addresses() throws Exception {
    apply(new SampleCluster()
        .service("web", "{clusterIP: '10.96.1.1', clusterIPs: ['10.96.1.1', 'fd00:96::1'], ports: [{port: 80}]}")
        .endpoints(8080, "10.244.1.2", "fd00:0:1::2")
        .service("own", """
            {clusterIP: 'fd00:96::2', sessionAffinity: 'ClientIP', externalTrafficPolicy: 'Local',
             ports: [{port: 80, nodePort: 30086}]}""")
        .endpoints(8080, "fd00:0:1::2", "fd00:0:2::2"));
    var listing = network.machine(1).tools().run("nft", "list", "table", "ip6", "keelson-services");
    assertTrue(listing.contains("fd00:96::1 . tcp . 80 : fd00:0:1::2 . 8080"), listing);
    assertTrue(listing.contains("dnat to [fd00:0:2::2]:8080"), listing);
  }

  @Test
  void rules_of_the_last_service_with_ipv6_go_when_it_went_while_nobody_looked() throws Exception {
    apply(new SampleCluster());
    var tools = network.machine(3).tools();
    proxy(3).apply(new SampleCluster()
        .service("web", "{clusterIP: 'fd00:96::7', ports: [{port: 80}]}").endpoints(8080, "fd00:0:1::2"));
    assertTrue(tools.run("nft", "list", "tables").contains("ip6 keelson-services"));
    var next = proxy(3);
    next.apply(new SampleCluster());
    assertFalse(tools.run("nft", "list", "tables").contains("ip6 keelson-services"));
    next.backend().remove();
  }

  @Test
  void a_connection_lives_through_changes_and_whole_rewrites() throws Exception {
    var before = new SampleCluster().service("web", "{clusterIP: '10.96.1.1', ports: [{port: 80}]}")
        .endpoints(7070, "10.244.2.2");
    apply(before);
    try (var server = network.pod(2, 2).inside(() -> new ServerSocket(7070));
        var client = network.pod(1, 2).inside(() -> new Socket("10.96.1.1", 80));
        var accepted = server.accept()) {
      client.getOutputStream().write(1);
      assertEquals(1, accepted.getInputStream().read());
      apply(new SampleCluster().service("web", "{clusterIP: '10.96.1.1', ports: [{port: 80}]}")
          .endpoints(8080, "10.244.1.2", "10.244.1.3"));
      for (var proxy : proxies) {
        proxy.backend().rewrite();
      }
      client.getOutputStream().write(2);
      assertEquals(2, accepted.getInputStream().read());
    }
  }

  /** On the machine that has no rules otherwise. */
  private SampleProxy chained() {
    return new SampleProxy(new IptablesBackend(network.machine(3).tools(), Layout.USUAL), place(3));
  }

  @Test
  void chains_of_kube_proxy_lead_to_the_same_pods() throws Exception {
    var spec = "{clusterIP: '10.96.4.4', ports: [{port: 80, nodePort: 30084}]}";
    apply(new SampleCluster());
    KernelSettings.write(network.machine(3).tools());
    var other = "{clusterIP: '10.96.4.5', ports: [{port: 80}]}";
    var proxy = chained();
    proxy.apply(new SampleCluster().service("other", other).endpoints(8080, "10.244.2.3").service("web", spec));
    assertEquals("refused", ask(network.pod(3, 2), "10.96.4.4", 80));
    proxy.apply(new SampleCluster().service("other", other).endpoints(8080, "10.244.2.3")
        .service("web", spec).endpoints(8080, "10.244.1.2", "10.244.2.2"));
    assertEquals("pod 2.3 to 10.244.3.2", ask(network.pod(3, 2), "10.96.4.5", 80));
    assertEquals(set("pod 1.2 to 10.244.3.2", "pod 2.2 to 10.244.3.2"),
        answers(() -> ask(network.pod(3, 2), "10.96.4.4", 80)));
    proxy.backend().rewrite();
    assertEquals(set("pod 1.2 to 10.99.0.3", "pod 2.2 to 10.99.0.3"),
        answers(() -> ask(network.machine(1), "10.99.0.3", 30084)));
  }

  @Test
  void chains_of_services_that_went_while_nobody_looked_go_too() throws Exception {
    apply(new SampleCluster());
    var tools = network.machine(3).tools();
    chained().apply(new SampleCluster()
        .service("web", "{clusterIP: '10.96.6.6', ports: [{port: 80}]}").endpoints(8080, "10.244.1.2"));
    assertTrue(tools.run("iptables", "-w", "-t", "nat", "-S").contains("-N KUBE-SEP-"));
    chained().apply(new SampleCluster());
    assertFalse(tools.run("iptables", "-w", "-t", "nat", "-S").contains("-N KUBE-SEP-"));
  }

  /** As after a start with another --proxy-mode. */
  @Test
  void nothing_is_led_by_rules_of_the_mode_before() throws Exception {
    var cluster = new SampleCluster().service("web", "{clusterIP: '10.96.5.5', ports: [{port: 80}]}")
        .endpoints(8080, "10.244.1.2");
    apply(new SampleCluster());
    var tools = network.machine(3).tools();
    for (var each : List.of(proxy(3), chained())) {
      each.apply(cluster);
      each.backend().remove();
    }
    assertFalse(tools.run("nft", "list", "tables").contains("keelson-services"));
    assertFalse(tools.run("iptables", "-w", "-t", "nat", "-S", "PREROUTING").contains("KUBE-SERVICES"));
  }
}
