package dev.keelson.orchestrator.pki;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.orchestrator.client.https.Kubeconfig;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A kubeconfig and the files that it names, as people save them. */
class KubeconfigFileTest {
  private static final Identity CA =
      new Issuer(InstantSource.system(), new SecureRandom()).createCa("ca", Duration.ofDays(1));
  private static final String CONFIG = """
      current-context: x
      clusters:
      - name: c
        cluster:
          server: https://127.0.0.1:6443
          certificate-authority: ca.crt
      contexts:
      - name: x
        context: {cluster: c, user: u}
      users:
      - name: u
        user:
          client-certificate: ca.crt
          client-key: ca.key
          tokenFile: token
      """;

  @TempDir private Path directory;

  private Path write(String config, UnaryOperator<String> editor, Charset encoding) throws IOException {
    Files.writeString(directory.resolve("ca.crt"), editor.apply(Certificates.pem(CA.chain())), encoding);
    Files.writeString(directory.resolve("ca.key"), editor.apply(Keys.pem(CA.key())), encoding);
    Files.writeString(directory.resolve("token"), editor.apply("secret\n"), encoding);
    Files.writeString(directory.resolve("empty"), "");
    return Files.writeString(directory.resolve("config"), editor.apply(config), encoding);
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void files_from_windows_are_read(Charset encoding) throws IOException {
    var file = write(CONFIG, text -> "\uFEFF" + text.replace("\n", "\r\n"), encoding);
    assertEquals(Optional.of("secret"), Kubeconfig.read(file).token());
    assertEquals(CA.chain(), Kubeconfig.authorities(file));
    assertEquals(CA.chain(), Identity.read(directory.resolve("ca.crt"), directory.resolve("ca.key")).chain());
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "current-context: x|current-context:\u00a0x|config, line |line 1 has a no-break space",
      "current-context: x|current-context: y|config, line 1: |no entry named",
      "current-context|```current-context|config, line 1: |code fence",
      "https://127.0.0.1:6443|\u201chttps://127.0.0.1:6443\u201d|config, line 5: |typographic quotation mark",
      "'    server'|'\tserver'|config, line 5: |tab",
      "'tokenFile'|'\u00a0tokenFile'|config, line 15: |no-break space",
      "authority: ca.crt|authority-data: a!|config, line 6: |not valid base64",
      "authority: ca.crt|authority: empty|empty: |the file is empty",
      "tokenFile: token|tokenFile: ca.key|ca.key, line 1: |one line",
      "tokenFile: token|tokenFile: missing|missing: |no such file or directory",
      "tokenFile: token|token: \u201csecret\u201d|config, line 15: |typographic quotation mark"})
  void an_error_names_file_line_and_cause(String right, String wrong, String place, String cause) throws IOException {
    var file = write(CONFIG.replace(right, wrong), text -> text, UTF_8);
    var message = String.valueOf(assertThrows(IOException.class, () -> Kubeconfig.read(file)).getMessage());
    assertTrue(message.contains(directory + "/" + place) && message.contains(cause), message);
    assertFalse(message.contains("secret"), message);
  }
}
