package dev.keelson.orchestrator.pki;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.fixture.TokenKeyFiles;
import dev.keelson.orchestrator.user.BadCredentials;
import dev.keelson.orchestrator.user.ClientCertificates;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** OpenSSL stands for the clients that have only one of the CAs. */
final class CaRotationTest {
  private static final CertificateSpec USER = CertificateSpec.client("jo", List.of(), PkiLimits.LIFETIME);
  private static final String ACCEPTED = "apiserver.crt: OK\n";

  /** Later than the certificates that OpenSSL creates with the machine's clock. */
  private Instant now = InstantSource.system().instant().plus(Duration.ofDays(1));
  private final Issuer issuer = new Issuer(() -> now, new SecureRandom());
  private final CaRotation rotation = new CaRotation(issuer, () -> now);

  @TempDir
  private Path pki;

  private ClusterKeys keys() throws IOException {
    return new PkiDirectory(TokenKeyFiles.in(pki), issuer, () -> now)
        .ensure(KeyFlags.NONE, ServingNames.ofApiServer("a", List.of()));
  }

  private ClusterKeys rotate() throws IOException {
    SharedKeyFiles.change(pki, rotation.trust(SharedKeyFiles.read(pki)));
    SharedKeyFiles.change(pki, rotation.sign(SharedKeyFiles.read(pki)));
    return keys();
  }

  private ClusterKeys retire() throws IOException {
    SharedKeyFiles.change(pki, rotation.retire(SharedKeyFiles.read(pki)));
    return keys();
  }

  private String verify(String authority) throws IOException, InterruptedException {
    return Openssl.run(pki, "verify", "-attime", String.valueOf(now.getEpochSecond()), "-purpose", "sslserver",
        "-CAfile", authority, "-untrusted", "apiserver.crt", "apiserver.crt");
  }

  private String user(ClusterKeys server, Identity client) {
    return new ClientCertificates(server.clientAuthorities(), () -> now).authenticate(client.chain()).orElseThrow()
        .name();
  }

  private void ownAuthority(String extension) throws IOException, InterruptedException {
    Openssl.run(pki, "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-keyout", "ca.key", "-out", "ca.crt",
        "-subj", "/O=example/CN=own", "-days", "900", "-addext", extension, "-addext", "authorityKeyIdentifier=none");
  }

  @Test
  void old_and_new_accept_each_other_until_the_old_ca_is_retired() throws IOException {
    var before = keys();
    var oldUser = issuer.issue(before.signer().orElseThrow(), USER);
    var during = rotate();
    var newUser = issuer.issue(during.signer().orElseThrow(), USER);
    assertEquals("jo", user(during, oldUser));
    assertEquals("jo", user(before, newUser));
    var after = retire();
    assertEquals("jo", user(after, newUser));
    assertThrows(BadCredentials.class, () -> user(after, oldUser));
  }

  @Test
  void a_client_that_has_missed_two_rotations_accepts_the_server() throws Exception {
    keys();
    Files.copy(pki.resolve("ca.crt"), pki.resolve("first.pem"));
    for (int i = 0; i < 2; i++) {
      now = now.plus(Duration.ofDays(400));
      rotate();
      retire();
    }
    assertEquals(ACCEPTED, verify("first.pem"));
    assertEquals(ACCEPTED, verify("ca.crt"));
  }

  @Test
  void a_cluster_that_was_rotated_in_time_outlives_its_first_ca() throws Exception {
    keys();
    now = now.plus(PkiLimits.AUTHORITY_LIFETIME).minus(Duration.ofDays(10));
    var client = issuer.issue(rotate().signer().orElseThrow(), USER);
    retire();
    now = now.plus(Duration.ofDays(20));
    assertEquals("jo", user(keys(), client));
    assertEquals(ACCEPTED, verify("ca.crt"));
  }

  @Test
  void the_operators_ca_may_have_any_key_identifier() throws Exception {
    ownAuthority("subjectKeyIdentifier=01:02:03:04");
    keys();
    Files.copy(pki.resolve("ca.crt"), pki.resolve("own.pem"));
    assertEquals(ACCEPTED, verify("own.pem"));
    rotate();
    assertEquals(ACCEPTED, verify("own.pem"));
  }

  @Test
  void a_ca_that_may_not_certify_another_is_refused() throws Exception {
    ownAuthority("basicConstraints=critical,CA:true,pathlen:0");
    keys();
    var refusal = assertThrows(IOException.class, this::rotate);
    assertTrue(String.valueOf(refusal.getMessage()).startsWith("ca.crt is a CA that may not"), refusal::toString);
  }

  /** GnuTLS needs that. */
  @Test
  void generated_private_keys_contain_their_public_half() throws Exception {
    keys();
    rotate();
    for (var name : List.of("ca", "ca-previous", "apiserver")) {
      var key = Pem.blocks(Files.readString(pki.resolve(name + ".key"))).getFirst().der();
      var half = Certificates.read(pki.resolve(name + ".crt")).getFirst().getPublicKey().getEncoded();
      assertArrayEquals(Arrays.copyOfRange(half, half.length - 65, half.length),
          Arrays.copyOfRange(key, key.length - 65, key.length), name);
    }
  }

  @Test
  void a_cached_certificate_is_rejected_when_the_clock_is_set_back_before_its_start() throws IOException {
    var keys = keys();
    now = now.plus(Duration.ofDays(400));
    var chain = issuer.issue(keys.signer().orElseThrow(), USER).chain();
    var certificates = new ClientCertificates(keys.clientAuthorities(), () -> now);
    assertTrue(certificates.authenticate(chain).isPresent());
    now = now.minus(Duration.ofDays(400));
    assertThrows(BadCredentials.class, () -> certificates.authenticate(chain));
  }
}
