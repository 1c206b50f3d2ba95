package dev.keelson.orchestrator.relay;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.fixture.TokenKeyFiles;
import dev.keelson.orchestrator.pki.CertificateSpec;
import dev.keelson.orchestrator.pki.ClusterKeys;
import dev.keelson.orchestrator.pki.Issuer;
import dev.keelson.orchestrator.pki.KeyFlags;
import dev.keelson.orchestrator.pki.NodeCredentials;
import dev.keelson.orchestrator.pki.PkiDirectory;
import dev.keelson.orchestrator.pki.PkiLimits;
import dev.keelson.orchestrator.pki.ServingNames;
import dev.keelson.orchestrator.relay.Backend.Role;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.serving.http.Header;
import dev.keelson.serving.http.client.DialException;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DialerTest {
  private static final Issuer ISSUER = new Issuer(InstantSource.system(), new SecureRandom());

  @TempDir
  private Path directory;

  private static Dialer dialer(ClusterKeys keys, boolean loopback, InstantSource clock) {
    var made = new AtomicInteger();
    return new Dialer(() -> {
      var form = CertificateSpec.client("server-" + made.incrementAndGet(), List.of(), PkiLimits.LIFETIME);
      return Optional.of(ISSUER.issue(keys.signer().orElseThrow(), form));
    }, List.of(), keys::clientAuthorities, new AddressPolicy(List.of(), loopback), new NodeTunnels(_ -> false), clock);
  }

  private ClusterKeys keys() throws IOException {
    return new PkiDirectory(TokenKeyFiles.in(directory), ISSUER, InstantSource.system())
        .ensure(KeyFlags.NONE, ServingNames.ofApiServer("localhost", List.of()));
  }

  @Test
  void only_agents_are_told_who_calls() throws Exception {
    var keys = keys();
    var dialer = dialer(keys, true, InstantSource.system());
    try (var listener = new TlsListener(keys.serving())) {
      for (var role : Role.values()) {
        try (var connection = dialer.open(new Backend(role, true, "localhost", listener.port()))) {
          assertEquals(204, connection.send("GET", "/", List.of(), new byte[0]).status());
        }
        assertEquals(role == Role.POD ? "" : "CN=server-1", listener.caller());
      }
    }
  }

  @Test
  void it_has_a_new_certificate_before_the_old_one_ends() throws Exception {
    var keys = keys();
    var now = new AtomicReference<>(Instant.now());
    var dialer = dialer(keys, true, now::get);
    now.updateAndGet(begun -> begun.plus(PkiLimits.LIFETIME));
    try (var listener = new TlsListener(keys.serving());
        var connection = dialer.open(new Backend(Role.AGENT, true, "localhost", listener.port()))) {
      assertEquals(204, connection.send("GET", "/", List.of(), new byte[0]).status());
      assertEquals("CN=server-2", listener.caller());
    }
  }

  @Test
  void it_has_a_new_certificate_after_the_clock_was_set_back() throws Exception {
    var keys = keys();
    var now = new AtomicReference<>(Instant.now().plus(PkiLimits.LIFETIME));
    var dialer = dialer(keys, true, now::get);
    now.set(Instant.now());
    try (var listener = new TlsListener(keys.serving());
        var connection = dialer.open(new Backend(Role.AGENT, true, "localhost", listener.port()))) {
      assertEquals(204, connection.send("GET", "/", List.of(), new byte[0]).status());
      assertEquals("CN=server-2", listener.caller());
    }
  }

  @Test
  void an_agent_that_has_announced_a_certificate_of_the_cluster_is_verified() throws Exception {
    var keys = keys();
    var dialer = dialer(keys, true, InstantSource.system());
    var here = new ServingNames(List.of(), List.of(InetAddress.getLoopbackAddress()));
    var client = CertificateSpec.client("system:node:n2", List.of("system:nodes"), PkiLimits.LIFETIME);
    try (var signed = new TlsListener(keys.serving());
        var selfSigned = new TlsListener(NodeCredentials.selfSigned(ISSUER, "n1", here, PkiLimits.LIFETIME));
        var nameless = new TlsListener(ISSUER.issue(keys.signer().orElseThrow(), client))) {
      dialer.open(new Backend(Role.AGENT, true, "127.0.0.1", signed.port(), true, "n1")).close();
      dialer.open(new Backend(Role.AGENT, true, "127.0.0.1", selfSigned.port(), false, "n1")).close();
      for (var wrong : List.of(selfSigned, nameless)) {
        var backend = new Backend(Role.AGENT, true, "127.0.0.1", wrong.port(), true, "n1");
        var message = assertThrows(DialException.class, () -> dialer.open(backend)).getMessage();
        assertTrue(String.valueOf(message).contains("failed to verify certificate"), message);
      }
    }
  }

  @Test
  void nobody_hides_a_second_request_in_the_first() throws Exception {
    var keys = keys();
    try (var listener = new TlsListener(keys.serving());
        var connection = dialer(keys, true, InstantSource.system())
            .open(new Backend(Role.AGENT, true, "localhost", listener.port()))) {
      assertThrows(Refusal.class, () -> connection.send("GET", "/ HTTP/1.1\r\na: b", List.of(), new byte[0]));
      assertEquals(204, connection.send("GET", "/", List.of(new Header("a", "b c")), new byte[0]).status());
    }
  }

  @Test
  void what_a_name_stands_for_is_looked_at() throws Exception {
    var dialer = dialer(keys(), false, InstantSource.system());
    var refusal = assertThrows(Refusal.class, () -> dialer.open(new Backend(Role.POD, false, "localhost", 1)));
    assertEquals("address not allowed", refusal.getMessage());
  }

  @Test
  void a_certificate_that_does_not_hold_is_refused_in_the_words_of_upstream() throws Exception {
    var keys = keys();
    var strangers = new PkiDirectory(TokenKeyFiles.in(directory.resolve("strangers")), ISSUER, InstantSource.system())
        .ensure(KeyFlags.NONE, ServingNames.ofApiServer("localhost", List.of()));
    var refused = "tls: failed to verify certificate: x509: ";
    try (var known = new TlsListener(keys.serving()); var strange = new TlsListener(strangers.serving());
        var nameless = new TlsListener(ISSUER.issue(keys.signer().orElseThrow(),
            CertificateSpec.client("nameless", List.of(), PkiLimits.LIFETIME)))) {
      var dialer = new Dialer(Optional::empty, keys.clientAuthorities(), List::of,
          new AddressPolicy(List.of(), true), new NodeTunnels(_ -> false), InstantSource.system());
      dialer.open(new Backend(Role.AGENT, true, "127.0.0.1", known.port())).close();
      assertEquals(refused + "certificate signed by unknown authority", refusal(dialer, "127.0.0.1", strange));
      assertEquals(refused + "cannot validate certificate for 127.0.0.1 because it doesn't contain any IP SANs",
          refusal(dialer, "127.0.0.1", nameless));
      assertEquals(refused + "certificate is not valid for any names, but wanted to match localhost",
          refusal(dialer, "localhost", nameless));
      // Those who run in pods need no certificate that anybody knows.
      dialer.open(new Backend(Role.POD, true, "127.0.0.1", strange.port())).close();
    }
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "CN=n1 | true | false",
      "CN=system:node:n1,O=system:nodes | true | false",
      "CN=system:node:n10,O=system:nodes | false | true",
      "CN=n1@1700000000 | false | false",
      "CN=n1@1700000000 | true | true"})
  void the_subject_shows_another_machine(String subject, boolean hasTunnel, boolean other) {
    assertEquals(other, Dialer.isOtherMachine(subject, "n1", hasTunnel));
  }

  private static String refusal(Dialer dialer, String host, TlsListener listener) {
    return String.valueOf(assertThrows(DialException.class,
        () -> dialer.open(new Backend(Role.AGENT, true, host, listener.port()))).getMessage());
  }
}
