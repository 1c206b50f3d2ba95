package dev.keelson.base;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SystemRootsTest {
  private static final String ROOT = """
      -----BEGIN CERTIFICATE-----
      MIIBMjCB5aADAgECAhRuqbcGSsZIJuv6oM0YG4KEr1ZZfTAFBgMrZXAwDzENMAsG
      A1UEAwwEcm9vdDAeFw0yNjEyMjYxNzMyNTlaFw0yNzAxMjUxNzMyNTlaMA8xDTAL
      BgNVBAMMBHJvb3QwKjAFBgMrZXADIQAwmz5m+EJvuwnk/sxCEEyxsmyF2GMv22AG
      oDEQJAvQkKNTMFEwHQYDVR0OBBYEFKze2MI8oTAputALbslcmi50MfuJMB8GA1Ud
      IwQYMBaAFKze2MI8oTAputALbslcmi50MfuJMA8GA1UdEwEB/wQFMAMBAf8wBQYD
      K2VwA0EAnZofd1NlIZgTHFSKJ9iuK+ss8nIe6q3tjq3lsd8atiLNF5830dNRslEM
      CXeOQbsKq+qhhqvRYhHOrgCR/IwYCA==
      -----END CERTIFICATE-----
      """;

  @Test
  void the_first_bundle_that_exists_counts_without_its_comments_and_damaged_parts(@TempDir Path directory)
      throws Exception {
    var damaged = "-----BEGIN CERTIFICATE-----\nAAAA\n-----END CERTIFICATE-----\n";
    var bundle = Files.writeString(directory.resolve("bundle"),
        "# Autorité\n" + damaged + ROOT + "\n# another\n" + ROOT.replace("\n", "\r\n"));
    var later = Files.writeString(directory.resolve("later"), ROOT);
    var store = load(List.of(directory.resolve("missing"), bundle, later), null);
    assertEquals(2, store.size());
    assertNotNull(store.getCertificateAlias(root()));
  }

  @Test
  void a_machine_without_a_bundle_trusts_nobody(@TempDir Path directory) throws Exception {
    assertEquals(0, load(List.of(directory), null).size());
  }

  @Test
  void a_trust_store_of_the_user_replaces_the_bundle(@TempDir Path directory) throws Exception {
    var users = KeyStore.getInstance("JKS");
    users.load(null, null);
    users.setCertificateEntry("mine", root());
    var bytes = new ByteArrayOutputStream();
    users.store(bytes, "password".toCharArray());
    var store = load(List.of(Files.writeString(directory.resolve("bundle"), ROOT)),
        new ByteArrayInputStream(bytes.toByteArray()));
    assertEquals(1, store.size());
    assertEquals(root(), store.getCertificate("mine"));
  }

  private static KeyStore load(List<Path> bundles, @Nullable InputStream given) throws Exception {
    var store = KeyStore.getInstance(SystemRoots.TYPE, new SystemRoots(bundles));
    store.load(given, null);
    return store;
  }

  private static Certificate root() throws Exception {
    return CertificateFactory.getInstance("X.509")
        .generateCertificate(new ByteArrayInputStream(ROOT.getBytes(StandardCharsets.US_ASCII)));
  }
}
