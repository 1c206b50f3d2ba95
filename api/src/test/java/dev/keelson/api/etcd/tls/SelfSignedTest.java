package dev.keelson.api.etcd.tls;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.asn1.sec.ECPrivateKey;
import org.bouncycastle.asn1.x509.SubjectPublicKeyInfo;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SelfSignedTest {
  /** GnuTLS needs that. */
  @Test
  void the_key_contains_its_public_half(@TempDir Path directory) throws Exception {
    var files = SelfSigned.loadOrGenerate(directory, List.of("localhost"), 1, Instant.parse("2027-01-01T00:00:00Z"));
    var key = PemFiles.key(files.key());
    var certificate = PemFiles.certificates(files.certificate()).getFirst();
    PemFiles.requirePair(certificate, key);
    assertEquals(SubjectPublicKeyInfo.getInstance(certificate.getPublicKey().getEncoded()).getPublicKeyData(),
        ECPrivateKey.getInstance(PrivateKeyInfo.getInstance(key.getEncoded()).parsePrivateKey()).getPublicKey());
  }
}
