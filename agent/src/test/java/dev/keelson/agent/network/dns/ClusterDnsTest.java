package dev.keelson.agent.network.dns;

import static dev.keelson.orchestrator.client.ResourceTypes.ENDPOINT_SLICES;
import static dev.keelson.orchestrator.client.ResourceTypes.SERVICES;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.agent.network.proxy.SampleCluster;
import dev.keelson.agent.sample.MemoryApi;
import dev.keelson.orchestrator.object.ObjectKey;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/** Asked by another's client over loopback. The name server of the world outside is another one of ours. */
class ClusterDnsTest {
  private static final int MANY = 80;
  private static final int TRIES_MAX = 20;

  private final MemoryApi api = new MemoryApi();
  private final List<AutoCloseable> open = new ArrayList<>();
  private ClusterDns dns = start("outside.test", List.of(), new MemoryApi());

  ClusterDnsTest() throws Exception {}

  private ClusterDns start(String domain, List<InetSocketAddress> upstreams, MemoryApi objects) throws Exception {
    var started = SampleDns.start(domain, upstreams, objects);
    open.add(started);
    return started.server();
  }

  private void service(String name, String spec) {
    api.put(SERVICES, SampleCluster.read(
        "{metadata: {namespace: 'shop', name: '" + name + "'}, spec: " + spec + "}"));
  }

  private void slice(String service, String type, String ports, String endpoints) {
    api.put(ENDPOINT_SLICES, SampleCluster.read("""
        {metadata: {namespace: 'shop', name: '%1$s-%2$s', labels: {'kubernetes.io/service-name': '%1$s'}},
         addressType: '%2$s', ports: %3$s, endpoints: %4$s}""".formatted(service, type, ports, endpoints)));
  }

  @BeforeEach
  void fill() throws Exception {
    service("web", """
        {clusterIP: '10.96.1.1', clusterIPs: ['10.96.1.1', 'fd00:96::1'],
         ports: [{name: 'http', port: 80}, {name: 'http', port: 80, protocol: 'UDP'}]}""");
    service("db", "{clusterIP: 'None', clusterIPs: ['None'], ports: [{name: 'sql', port: 5432}]}");
    slice("db", "IPv4", "[{name: 'sql', port: 5432}]", """
        [{addresses: ['10.244.1.2'], hostname: 'db-0'}, {addresses: ['10.244.2.3'], conditions: {ready: true}},
         {addresses: ['10.244.2.4'], conditions: {ready: false}}]""");
    service("idle", "{clusterIP: 'None', clusterIPs: ['None'], ports: [{name: 'sql', port: 5432}]}");
    slice("idle", "IPv4", "[{name: 'sql', port: 5432}]", "[{addresses: ['10.244.3.2'], conditions: {ready: false}}]");
    service("crowd", "{clusterIP: 'None', ports: [{port: 1}]}");
    slice("crowd", "IPv4", "[{port: 1}]", IntStream.range(0, MANY)
        .mapToObj(i -> "{addresses: ['10.244.9." + i + "']}").collect(Collectors.joining(",", "[", "]")));
    service("elsewhere", "{type: 'ExternalName', externalName: 'dns-version.outside.test'}");
    service("nickname", "{type: 'ExternalName', externalName: 'web.shop.svc.cluster.local'}");
    service("byname", "{type: 'ExternalName', externalName: 'nickname.shop.svc.cluster.local'}");
    service("long", "{type: 'ExternalName', externalName: '" + "a".repeat(64) + ".example.test'}");
    service("to-long", "{type: 'ExternalName', externalName: 'long.shop.svc.cluster.local'}");
    service("odd", "{clusterIP: 'None', ports: [{name: 'a', port: 1}]}");
    slice("odd", "IPv6", "[{name: 'a', port: 70000}, {name: 'b', port: 2}]", "[{addresses: ['FD00:0:0::A']}]");
    slice("odd", "FQDN", "[{name: 'b', port: 2}]", "[{addresses: ['db.example.test']}]");
    dns = start("cluster.local", List.of(dns.address()), api);
  }

  @AfterEach
  void close() throws Exception {
    for (var each : open.reversed()) {
      each.close();
    }
  }

  private SimpleResolver client() {
    var client = new SimpleResolver(dns.address());
    client.setTimeout(Duration.ofSeconds(20));
    return client;
  }

  /** Asks again, as clients do: the server waits two seconds for others, and a busy machine may need longer. */
  private Message ask(String name, int type) throws IOException {
    var question = Record.newRecord(Name.fromString(name + "."), type, DClass.IN);
    var answer = client().send(Message.newQuery(question));
    for (int tried = 1; tried < TRIES_MAX && answer.getRcode() == Rcode.SERVFAIL; tried++) {
      answer = client().send(Message.newQuery(question));
    }
    return answer;
  }

  private static String answers(Message message) {
    var records = message.getSection(Section.ANSWER).stream()
        .map(record -> Type.string(record.getType()) + " " + record.rdataToString()).sorted().toList();
    return records.isEmpty() ? Rcode.string(message.getRcode()) : String.join(", ", records);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "web.shop.svc.cluster.local                | A    | A 10.96.1.1",
      "WEB.Shop.svc.Cluster.local                | A    | A 10.96.1.1",
      "web.shop.svc.cluster.local                | AAAA | AAAA fd00:96:0:0:0:0:0:1",
      "web.shop.svc.cluster.local                | MX   | NOERROR",
      "_http._tcp.web.shop.svc.cluster.local     | SRV  | SRV 0 100 80 web.shop.svc.cluster.local.",
      "_other._tcp.web.shop.svc.cluster.local    | SRV  | NXDOMAIN",
      "web.shop.svc.cluster.local                | SRV  | SRV 0 100 80 web.shop.svc.cluster.local.",
      "db.shop.svc.cluster.local                 | SRV  | SRV 0 50 5432 10-244-2-3.db.shop.svc.cluster.local., "
          + "SRV 0 50 5432 db-0.db.shop.svc.cluster.local.",
      "db-0.db.shop.svc.cluster.local            | SRV  | SRV 0 100 5432 db-0.db.shop.svc.cluster.local.",
      "idle.shop.svc.cluster.local               | SRV  | NXDOMAIN",
      "1.1.96.10.in-addr.arpa                    | PTR  | PTR web.shop.svc.cluster.local.",
      "db.shop.svc.cluster.local                 | A    | A 10.244.1.2, A 10.244.2.3",
      "db.shop.svc.cluster.local                 | AAAA | NOERROR",
      "idle.shop.svc.cluster.local               | A    | NXDOMAIN",
      "db-0.db.shop.svc.cluster.local            | A    | A 10.244.1.2",
      "10-244-2-3.db.shop.svc.cluster.local      | A    | A 10.244.2.3",
      "db-9.db.shop.svc.cluster.local            | A    | NXDOMAIN",
      "_sql._tcp.db.shop.svc.cluster.local       | SRV  | SRV 0 50 5432 10-244-2-3.db.shop.svc.cluster.local., "
          + "SRV 0 50 5432 db-0.db.shop.svc.cluster.local.",
      "2.1.244.10.in-addr.arpa                   | PTR  | PTR db-0.db.shop.svc.cluster.local.",
      "10-244-1-2.shop.pod.cluster.local         | A    | A 10.244.1.2",
      "123.shop.pod.cluster.local                | A    | NXDOMAIN",
      "elsewhere.shop.svc.cluster.local          | TXT  | CNAME dns-version.outside.test., TXT 1.1.0",
      "nickname.shop.svc.cluster.local           | A    | A 10.96.1.1, CNAME web.shop.svc.cluster.local.",
      "byname.shop.svc.cluster.local             | A    | A 10.96.1.1, CNAME nickname.shop.svc.cluster.local., "
          + "CNAME web.shop.svc.cluster.local.",
      "long.shop.svc.cluster.local               | A    | SERVFAIL",
      "odd.shop.svc.cluster.local                | SRV  | SRV 0 100 2 fd00--a.odd.shop.svc.cluster.local.",
      "dns-version.cluster.local                 | TXT  | TXT 1.1.0",
      "shop.svc.cluster.local                    | A    | NOERROR",
      "empty.svc.cluster.local                   | A    | NXDOMAIN",
      "none.shop.svc.cluster.local               | A    | NXDOMAIN",
      "web.shop.svc.cluster.local.cluster.local  | A    | NXDOMAIN",
      "dns-version.outside.test                  | TXT  | TXT 1.1.0",
      "none.outside.test                         | A    | NXDOMAIN"})
  void each_kind_of_name_has_its_answer(String name, String type, String answer) throws IOException {
    assertEquals(answer, answers(ask(name, Type.value(type))));
  }

  @Test
  void the_name_server_has_a_name() throws IOException {
    assertEquals("A 127.0.0.1", answers(ask("ns.dns.cluster.local", Type.A)));
  }

  @Test
  void an_alias_of_a_name_that_dns_cannot_express_fails() throws IOException {
    assertEquals(Rcode.SERVFAIL, ask("to-long.shop.svc.cluster.local", Type.A).getRcode());
  }

  /** Header and question have 46 bytes, the option of EDNS 11, and each address 16. */
  @ParameterizedTest
  @CsvSource({"0, 29", "512, 28", "800, 46", "1232, 73", "4096, 73"})
  void a_truncated_answer_has_as_many_records_as_fit(int ednsSize, int records) throws IOException {
    var client = client();
    client.setIgnoreTruncation(true);
    client.setEDNS(ednsSize == 0 ? -1 : 0, ednsSize, 0, List.of());
    var answer = client.send(
        Message.newQuery(Record.newRecord(Name.fromString("crowd.shop.svc.cluster.local."), Type.A, DClass.IN)));
    assertTrue(answer.getHeader().getFlag(Flags.TC));
    assertEquals(records, answer.getSection(Section.ANSWER).size());
    assertEquals(ednsSize != 0, answer.getOPT() != null);
  }

  @Test
  void a_long_answer_is_cut_and_whole_over_a_connection() throws IOException {
    var question = Record.newRecord(Name.fromString("crowd.shop.svc.cluster.local."), Type.A, DClass.IN);
    var cut = client();
    cut.setIgnoreTruncation(true);
    assertTrue(cut.send(Message.newQuery(question)).getHeader().getFlag(Flags.TC));
    assertEquals(MANY, client().send(Message.newQuery(question)).getSection(Section.ANSWER).size());
  }

  @Test
  void a_service_that_goes_takes_its_name_along() throws Exception {
    api.remove(SERVICES, new ObjectKey("shop", "web"));
    while (!answers(ask("web.shop.svc.cluster.local", Type.A)).equals("NXDOMAIN")) {
      Thread.onSpinWait();
    }
    assertEquals("SERVFAIL", answers(ask("1.1.96.10.in-addr.arpa", Type.PTR)), "nobody outside knows it either");
  }

  @Test
  void connections_that_say_nothing_keep_nobody_from_the_names_outside() throws Exception {
    for (int i = 0; i < 1_000; i++) {
      open.add(new Socket(dns.address().getAddress(), dns.address().getPort()));
    }
    assertEquals("TXT 1.1.0", answers(ask("dns-version.outside.test", Type.TXT)));
  }

  @Test
  void garbage_is_told_apart_and_hurts_nobody() throws Exception {
    try (var socket = new DatagramSocket()) {
      socket.connect(dns.address());
      socket.setSoTimeout(20_000);
      var random = new Random(7);
      for (int i = 0; i < 200; i++) {
        var noise = new byte[random.nextInt(60)];
        random.nextBytes(noise);
        socket.send(new DatagramPacket(noise, noise.length));
      }
      var noQuestion = new byte[] {7, 7, 1, 0, 0, 0, 0, 0, 0, 0, 0, 0};
      socket.send(new DatagramPacket(noQuestion, noQuestion.length));
      var packet = new DatagramPacket(new byte[512], 512);
      do {
        packet.setLength(512);
        socket.receive(packet);
      } while (packet.getData()[0] != 7 || packet.getData()[1] != 7);
      assertEquals(Rcode.FORMERR, packet.getData()[3] & 15);
    }
    assertEquals("A 10.96.1.1", answers(ask("web.shop.svc.cluster.local", Type.A)));
  }
}
