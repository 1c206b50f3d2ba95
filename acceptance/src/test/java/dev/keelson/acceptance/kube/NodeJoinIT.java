package dev.keelson.acceptance.kube;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.keelson.acceptance.cluster.Ports;
import dev.keelson.acceptance.cluster.Program;
import dev.keelson.agent.node.join.Joining;
import dev.keelson.agent.node.join.Membership;
import dev.keelson.agent.node.join.ServingCertificate;
import dev.keelson.agent.node.join.ServingCertificate.Requests;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.ApiClient;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.RestClient;
import dev.keelson.orchestrator.client.https.LearnedServers;
import dev.keelson.orchestrator.client.https.ServerRing;
import dev.keelson.orchestrator.client.join.JoinTicket;
import dev.keelson.orchestrator.object.ObjectKey;
import dev.keelson.orchestrator.pki.Certificates;
import dev.keelson.orchestrator.pki.Identity;
import dev.keelson.orchestrator.pki.NodeCredentials;
import dev.keelson.orchestrator.pki.ServingNames;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code --join} does to a node that has joined before, with real servers of two clusters. */
@Tag("api")
final class NodeJoinIT {
  private static final InstantSource NOW = InstantSource.system();
  private static final String EXPIRED = "abcdef.0123456789abcdef@";

  private static ApiProcess own;
  private static ApiProcess other;
  private static String ownTicket;
  private static String otherTicket;

  @TempDir
  private Path data;

  @BeforeAll
  static void start() {
    own = ApiProcess.startWhole();
    ownTicket = ticket(own);
    other = ApiProcess.startWhole();
    otherTicket = ticket(other);
  }

  private static String ticket(ApiProcess server) {
    return Command.run(List.of(Program.keelson().toString(), "token", "--kubeconfig=" + server.kubeconfig(),
        "--server=" + server.url()), Map.of(), Path.of("."), "").output().lines()
        .filter(line -> line.endsWith("@" + server.url())).findFirst().orElseThrow();
  }

  @AfterAll
  static void stop() {
    own.close();
    other.close();
  }

  @BeforeEach
  void has_joined() throws Exception {
    start(node("n1", NOW), ownTicket);
  }

  private Membership node(String name, InstantSource clock) {
    return new Membership(data.resolve("pki"), name, clock);
  }

  private static List<String> start(Membership node, String ticket) throws IOException, InterruptedException {
    return new Joining(node, NOW).ensureMember(Optional.of(JoinTicket.parse(ticket)));
  }

  private String credentials() throws IOException {
    return Files.readString(data.resolve("pki/server-0.kubeconfig"));
  }

  @Test
  void new_addresses_of_the_cluster_are_kept_without_a_valid_token() throws Exception {
    var before = credentials();
    var further = "https://127.0.0.1:" + Ports.free();
    assertEquals(List.of(), start(node("n1", NOW), EXPIRED + own.url() + "," + further));
    assertEquals(List.of(own.url(), further), node("n1", NOW).servers());
    assertEquals(before, credentials());
  }

  @Test
  void an_address_that_cannot_be_verified_is_tried_and_replaces_nothing() throws Exception {
    var silent = "https://127.0.0.1:" + Ports.free();
    assertEquals(List.of(silent), start(node("n1", NOW), EXPIRED + silent));
    assertEquals(List.of(other.url()), start(node("n1", NOW), EXPIRED + other.url()));
    assertEquals(List.of(own.url()), node("n1", NOW).servers());
  }

  @Test
  void another_cluster_is_refused() throws Exception {
    var before = credentials();
    var refusal = assertThrows(UserError.class, () -> start(node("n1", NOW), otherTicket));
    assertTrue(String.valueOf(refusal.getMessage()).contains("belongs to another cluster"), refusal.getMessage());
    assertEquals(before, credentials());
  }

  @Test
  void an_expired_certificate_is_replaced() throws Exception {
    var before = credentials();
    var later = node("n1", InstantSource.offset(NOW, Duration.ofDays(400)));
    var refusal = assertThrows(UserError.class, () -> new Joining(later, NOW).ensureMember(Optional.empty()));
    assertTrue(String.valueOf(refusal.getMessage()).contains("certificate expired"), refusal.getMessage());
    start(later, ownTicket);
    assertNotEquals(before, credentials());
  }

  @Test
  void a_renamed_node_gets_a_certificate_for_its_new_name() throws Exception {
    start(node("n2", NOW), ownTicket);
    assertTrue(credentials().contains("system:node:n2"));
  }

  private ServingCertificate serving(ApiClient client, String address, Requests requests, InstantSource clock)
      throws IOException {
    var names = new ServingNames(List.of("n1"), List.of(InetAddress.ofLiteral(address)));
    return new ServingCertificate(new ServingCertificate.Settings("n1", names, data.resolve("pki/serving.pem"),
        Certificates.read(own.authority()), requests), client, clock);
  }

  private static void awaitVerified(ApiClient client, boolean verified) throws InterruptedException {
    for (int i = 0; verified != client.get(ResourceTypes.NODES, ObjectKey.of("n1")).at("/metadata/annotations")
        .has(NodeCredentials.VERIFIABLE); i++) {
      assertTrue(i < 2_400, "the annotation never changes");
      Thread.sleep(50);
    }
  }

  @Test
  void the_serving_certificate_is_signed_kept_renewed_and_then_required() throws Exception {
    try (var transport = ServerRing.read(node("n1", NOW).kubeconfigs(), new LearnedServers(), "kubelet");
        var impostor = new FakeAgent(data)) {
      var client = new RestClient(transport);
      client.create(ResourceTypes.NODES, "", new ObjectMapper().readValue("""
          {"metadata": {"name": "n1"}, "status": {"addresses": [{"type": "InternalIP", "address": "127.0.0.1"}],
           "daemonEndpoints": {"kubeletEndpoint": {"Port": %d}}}}""".formatted(impostor.port()), ObjectNode.class));
      var curl = new Curl(own);
      Curl.expect("201", "", curl.master("POST", "/api/v1/namespaces/default/pods", """
          {"metadata": {"name": "p"}, "spec": {"nodeName": "n1", "containers": [{"name": "c", "image": "i"}]}}"""));
      var log = "/api/v1/namespaces/default/pods/p/log";

      var presented = new LinkedBlockingQueue<Identity>();
      try (var first = serving(client, "127.0.0.1", Requests.AS_NODE_USER, NOW)) {
        first.start(presented::add);
        awaitVerified(client, true);
      }
      var signed = presented.remove().certificate();
      Curl.expect("500", "failed to verify certificate", curl.master("GET", log, ""));
      assertEquals(signed, serving(client, "127.0.0.1", Requests.AS_NODE_USER, NOW).initial().certificate());
      assertNotEquals(signed, serving(client, "127.0.0.2", Requests.AS_NODE_USER, NOW).initial().certificate());

      try (var later = serving(client, "127.0.0.1", Requests.ALWAYS, InstantSource.offset(NOW, Duration.ofDays(300)))) {
        later.start(presented::add);
        assertNotEquals(signed, requireNonNull(presented.poll(2, TimeUnit.MINUTES)).certificate());
      }
      try (var selfSigned = serving(client, "127.0.0.1", Requests.NEVER, NOW)) {
        selfSigned.start(presented::add);
        awaitVerified(client, false);
      }
      Curl.expect("200", "one", curl.master("GET", log, ""));
    }
  }
}
