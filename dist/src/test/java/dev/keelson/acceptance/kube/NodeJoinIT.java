package dev.keelson.acceptance.kube;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.acceptance.cluster.Ports;
import dev.keelson.acceptance.cluster.Program;
import dev.keelson.agent.join.Joining;
import dev.keelson.agent.join.Membership;
import dev.keelson.gotext.UserError;
import dev.keelson.orchestrator.client.join.JoinTicket;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code --join} does to a node that has joined before, with real servers of two clusters. */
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
}
