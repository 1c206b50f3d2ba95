package dev.keelson.agent.node.join;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.agent.pod.environment.FakeApi;
import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.ResourceTypes;
import dev.keelson.orchestrator.client.https.LearnedServers;
import dev.keelson.orchestrator.pki.Certificates;
import dev.keelson.orchestrator.pki.Identity;
import dev.keelson.orchestrator.pki.Issuer;
import dev.keelson.orchestrator.pki.Kubeconfig;
import dev.keelson.orchestrator.pki.NodeCredentials;
import dev.keelson.orchestrator.pki.ServingNames;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class MembershipTest {
  private static final Instant BEGIN = Instant.parse("2026-12-21T20:00:00Z");

  @TempDir
  private Path directory;

  private Instant now = BEGIN;

  private Membership membership() {
    return new Membership(directory, "n1", () -> now);
  }

  /** Any certificate will do: nobody here checks who signed it. */
  private Identity identity(Duration lifetime) {
    return NodeCredentials.selfSigned(
        new Issuer(() -> now, new SecureRandom()), "n1", new ServingNames(List.of("n1"), List.of()), lifetime);
  }

  @BeforeEach
  void has_joined_two_servers() throws IOException {
    var identity = identity(Duration.ofDays(100));
    for (int i = 0; i < 2; i++) {
      Files.writeString(directory.resolve("server-" + i + ".kubeconfig"), new Kubeconfig(
          "https://10.0.0." + i + ":6443", identity.chain(), "system:node:n1", identity).yaml());
    }
  }

  @Test
  void papers_are_renewed_while_they_are_good() throws IOException {
    assertTrue(membership().problem().isEmpty());
    var due = membership().renewalDue();
    assertTrue(due.isAfter(BEGIN.plus(Duration.ofDays(79))) && due.isBefore(BEGIN.plus(Duration.ofDays(81))), "" + due);
    now = BEGIN.plus(Duration.ofDays(101));
    assertFalse(membership().problem().isEmpty());
  }

  @Test
  void every_server_is_shown_the_new_ones() throws Exception {
    var before = Files.readString(membership().kubeconfigs().getLast());
    now = BEGIN.plus(Duration.ofDays(90));
    membership().renew(signing(identity(Duration.ofDays(100))));
    var after = Kubeconfig.read(membership().kubeconfigs().getLast()).orElseThrow();
    assertEquals("https://10.0.0.1:6443", after.server());
    assertNotEquals(before, Files.readString(membership().kubeconfigs().getLast()));
    assertTrue(membership().renewalDue().isAfter(now));
  }

  @Test
  void a_certificate_that_expires_while_the_agent_runs_ends_it() throws Exception {
    now = BEGIN.plus(Duration.ofDays(101));
    var reason = new CompletableFuture<String>();
    try (var _ = MemberTransport.open(membership(), new LearnedServers(), () -> now, reason::complete)) {
      var message = reason.get(60, TimeUnit.SECONDS);
      assertTrue(message.startsWith("this node's certificate expired at ") && message.contains("--join="), message);
    }
  }

  /** An API in which every request was granted before it was made. */
  private static FakeApi signing(Identity identity) {
    var pem = Certificates.pem(identity.chain()).getBytes(StandardCharsets.US_ASCII);
    return new FakeApi().with(ResourceTypes.CERTIFICATE_SIGNING_REQUESTS,
        "{'metadata': {'name': 'csr'}, 'status': {'certificate': '" + Base64.getEncoder().encodeToString(pem) + "'}}")
        .naming("csr");
  }

  @Test
  void what_cannot_be_read_says_what_to_do() throws IOException {
    Files.writeString(directory.resolve("server-0.kubeconfig"), "nothing");
    var message = assertThrows(IOException.class, () -> membership().problem()).getMessage();
    assertTrue(String.valueOf(message).contains("join again"), message);
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 10, 50, 90, 99})
  void a_kubeconfig_that_was_cut_short_is_restored(int percent) throws Exception {
    var file = membership().kubeconfigs().getFirst();
    var whole = Files.readString(file);
    var other = Files.readString(membership().kubeconfigs().getLast());
    Files.writeString(file, whole.substring(0, whole.length() * percent / 100));
    new Joining(membership(), () -> now).ensureMember(Optional.empty());
    assertTrue(List.of(whole, other).contains(Files.readString(file)));
  }

  @Test
  void lost_credentials_are_named_with_the_remedy() throws IOException {
    for (var file : membership().kubeconfigs()) {
      Files.writeString(file, "");
    }
    var joining = new Joining(membership(), () -> now);
    var message = assertThrows(UserError.class, () -> joining.ensureMember(Optional.empty())).toString();
    assertTrue(message.contains("server-0.kubeconfig") && message.contains("keelson rejoin"), message);
  }
}
