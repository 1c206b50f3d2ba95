package dev.keelson.acceptance.operations;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.acceptance.cluster.Await;
import dev.keelson.acceptance.cluster.Ports;
import dev.keelson.acceptance.cluster.Program;
import dev.keelson.acceptance.cluster.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Keys that do not belong to their certificates: no start with them, and no renewal. */
@Tag("store")
final class CertificatesIT {
  private static final Duration LIMIT = Duration.ofMinutes(3);
  private static final Path CERTIFICATES = Path.of("src", "test", "resources", "certificates.sh");

  @TempDir static Path home;

  private final String client = "https://127.0.0.1:" + Ports.free();
  private final String peer = "https://127.0.0.1:" + Ports.free();

  @BeforeAll
  static void makeCertificates() throws Exception {
    run(Files.readString(CERTIFICATES));
  }

  private static String run(String script) throws Exception {
    return Bash.run(script, home, Map.of());
  }

  private ServerProcess start(String... keys) {
    var words = new ArrayList<>(List.of(Program.ours().executable().toString(), "--data-dir=" + peer.substring(18),
        "--listen-client-urls=" + client, "--advertise-client-urls=" + client, "--listen-peer-urls=" + peer,
        "--initial-advertise-peer-urls=" + peer, "--initial-cluster=default=" + peer));
    words.addAll(List.of(keys));
    return ServerProcess.start(words, Program.ours().environment(), home);
  }

  private void assertRefused(String why, String... keys) {
    var refused = start(keys);
    try {
      assertEquals(1, refused.awaitExit(LIMIT), refused::tail);
      assertTrue(refused.tail().lines().anyMatch(line -> line.contains(why)), refused::tail);
      assertTrue(refused.tail().lines().noneMatch(line -> line.startsWith("\tat ")), refused::tail);
    } finally {
      if (refused.isAlive()) {
        refused.kill();
      }
    }
  }

  @Test
  void no_member_starts_with_the_key_of_another_certificate() {
    assertRefused("server.pem and client.key cannot be used for TLS: tls: private key does not match public key",
        "--cert-file=server.pem", "--key-file=client.key", "--peer-auto-tls");
    assertRefused("server.pem and ec.key cannot be used for TLS: tls: private key type does not match public key type",
        "--auto-tls", "--peer-cert-file=server.pem", "--peer-key-file=ec.key");
  }

  @Test
  void a_renewal_is_taken_when_it_is_complete() throws Exception {
    copy("server.pem", "now.pem");
    copy("server.key", "now.key");
    var member = start("--cert-file=now.pem", "--key-file=now.key", "--peer-auto-tls");
    try {
      assertTrue(member.awaitReady(LIMIT), member::tail);
      assertEquals("server", shown());
      copy("ec.pem", "now.pem");
      assertEquals("server", shown());
      assertEquals("{\"health\":\"true\",\"reason\":\"\"}", run("curl -s --cacert ca.pem " + client + "/health"));
      Await.until("the log says so", LIMIT, member::tail, () -> member.tail().contains("failed to reload the changed"
          + " TLS files; still using the previous ones: now.pem and now.key cannot be used for TLS: tls: private key"));
      copy("ec.key", "now.key");
      assertEquals("ec", shown());
    } finally {
      member.kill();
    }
  }

  private static void copy(String from, String to) throws IOException {
    Files.copy(home.resolve(from), home.resolve(to), StandardCopyOption.REPLACE_EXISTING);
  }

  /** Whose certificate a new connection gets. */
  private String shown() throws Exception {
    return run("openssl s_client -connect " + client.substring("https://".length())
        + " -CAfile ca.pem </dev/null 2>/dev/null | openssl x509 -noout -subject").strip()
        .replaceFirst(".*CN ?= ?", "");
  }
}
