package dev.keelson.api.etcd.config;

import static dev.keelson.api.etcd.config.SettingsTest.start;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Settings of {@code --config-file}. */
class SettingsFileTest {
  @Test
  void a_file_replaces_everything_else(@TempDir Path directory) throws ConfigException, IOException {
    Path file = directory.resolve("etcd.yaml");
    Files.writeString(file, """
        name: from-file
        snapshot-count: 77
        log-outputs: [stdout, /tmp/x.log]
        grpc-keepalive-min-time: 7000000000
        unknown-key: 1
        client-transport-security:
          cert-file: ""
          client-cert-auth: false
        """);

    Settings settings = start(Map.of("ETCD_NAME", "y"), "--config-file", file.toString(), "--snapshot-count=5");

    assertEquals("from-file", settings.member().name());
    assertEquals(77, settings.member().snapshotEntries());
    assertEquals(List.of("stdout", "/tmp/x.log"), settings.log().outputs());
    assertEquals(Duration.ofSeconds(7), settings.client().keepAlive().intervalMin());
  }

  @Test
  void tls_in_a_file_stands_in_blocks(@TempDir Path directory) throws IOException, ConfigException {
    Path file = directory.resolve("etcd.yaml");
    Files.writeString(file, """
        client-transport-security: {cert-file: a.pem, key-file: a.key, client-cert-auth: true, trusted-ca-file: ca.pem}
        peer-transport-security: {cert-file: b.pem, key-file: b.key, allowed-cn: peer}
        """);

    Settings settings = start("--config-file=" + file);

    assertEquals(new TlsSettings.CertAndKey("a.pem", "a.key"), settings.client().tls().own());
    assertTrue(settings.auth().certificateNames());
    assertEquals(List.of("peer"), settings.member().peerTls().clients().commonNames());
  }

  @Test
  void a_missing_file_is_named() {
    var refused = assertThrows(ConfigException.class, () -> start("--config-file=/no/such/file"));

    assertTrue(String.valueOf(refused.getMessage()).startsWith("open /no/such/file: no such file or directory"),
        refused.getMessage());
  }

  private static Settings startWith(Path directory, String text) throws IOException, ConfigException {
    return start("--config-file=" + Files.writeString(directory.resolve("etcd.yaml"), text));
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void a_file_from_windows_is_read(Charset encoding, @TempDir Path directory) throws IOException, ConfigException {
    var file = Files.writeString(directory.resolve("etcd.yaml"), "\uFEFFname: m1\r\nsnapshot-count: 7\r\n", encoding);
    assertEquals("m1", start("--config-file=" + file).member().name());
  }

  @ParameterizedTest
  @ValueSource(strings = {"Name: m1\nenable-v2: yes", "x: &n m1\nname: *n\nenable-v2: on",
      "{\n\t\"name\": \"m1\",\n\t\"enable-v2\": true\n}", "---\nname: m1\nenable-v2: true\n---\n"})
  void yaml_has_the_meaning_that_it_has_for_etcd(String text, @TempDir Path directory) throws Exception {
    var settings = startWith(directory, text);
    assertEquals("m1", settings.member().name());
    assertTrue(settings.features().v2());
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {
      "name:\u00a0m1;|1|no-break space", "name:\u00a0m1;snapshot-count: 7|1|line 1 has a no-break space",
      "name: m1;data-dir:\u00a0/x;cors: a|2|no-break space", "name: m1;data-dir: /x\u00a0|2|no-break space",
      "client-transport-security:;\u00a0\u00a0cert-file: a|2|no-break space",
      "name: m1;data-dir: \u201c/x\u201d|2|typographic quotation mark", "```yaml;name: m1;```|1|code fence",
      "client-transport-security:;\tcert-file: a|2|tab", "ETCD_NAME=m1|1|name: value", "- name: m1|1|name: value",
      "name: m1;client-transport-security: true|2|indented settings", "data-dir:;  name: m1|1|must have a value",
      "name: m1;;snapshot-count: many|3|snapshot-count"})
  void an_error_names_file_line_and_cause(String lines, int line, String cause, @TempDir Path directory) {
    var message = String.valueOf(
        assertThrows(ConfigException.class, () -> startWith(directory, lines.replace(';', '\n'))).getMessage());
    assertTrue(message.startsWith(directory + "/etcd.yaml, line " + line + ": ") && message.contains(cause), message);
  }

  @ParameterizedTest
  @CsvSource(delimiter = '|', value = {"''|contains no settings", "name: a;name: b|line 2: \"name\" is set again",
      "name: a;data_dir: /x|line 2: unknown setting \"data_dir\" is ignored; did you mean \"data-dir\"?",
      "name: a;---;name: b|line 3: only the first YAML document"})
  void what_etcd_ignores_gets_a_warning(String lines, String warning, @TempDir Path directory) throws Exception {
    var notices = startWith(directory, lines.replace(';', '\n')).notices();
    assertTrue(notices.stream().anyMatch(notice -> notice.contains(warning)), notices::toString);
  }

  @Test
  void a_member_that_has_run_with_a_mistyped_value_starts_again(@TempDir Path directory) throws Exception {
    Files.createDirectories(directory.resolve("data/member"));
    var text = "initial-cluster-token: \u201ct\u201d\ndata-dir: " + directory + "/data";
    var notices = startWith(directory, text).notices();
    assertTrue(notices.stream().anyMatch(notice -> notice.contains("line 1: the value of")), notices::toString);
  }
}
