package dev.keelson.api.etcd.tls;

import static java.nio.charset.StandardCharsets.UTF_16;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.keelson.serving.http.Keys;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class PemFilesTest {
  @Test
  void keys_and_certificates_are_read_as_people_save_them(@TempDir Path directory) throws Exception {
    var keys = Keys.make(directory, "one");
    var both = Files.readString(keys.writeCertificate(directory)) + Files.readString(keys.writeKey(directory));
    var file = directory.resolve("both.pem");
    for (var saved : List.of(
        both.getBytes(UTF_16), ("\uFEFF" + both).getBytes(UTF_8), both.indent(2).getBytes(UTF_8))) {
      var name = Files.write(file, saved).toString();
      assertEquals(List.of(keys.certificate()), PemFiles.certificates(name));
      assertEquals(keys.certificate().getPublicKey(), PemFiles.publicKey(name));
      PemFiles.requirePair(keys.certificate(), PemFiles.key(name));
    }
    Files.write(file, keys.certificate().getEncoded());
    assertEquals(List.of(keys.certificate()), PemFiles.certificates(file.toString()), "DER");
    Files.writeString(file, "\n" + both.substring(0, 100));
    assertEquals(file + ", line 2: tls: failed to find any PEM data in certificate input: this block has no matching"
        + " END line", assertThrows(IOException.class, () -> PemFiles.certificates(file.toString())).getMessage());
  }
}
