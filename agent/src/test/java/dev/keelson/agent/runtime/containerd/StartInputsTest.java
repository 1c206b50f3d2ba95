package dev.keelson.agent.runtime.containerd;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class StartInputsTest {
  @TempDir
  Path root;

  private final Map<String, String> variables = new HashMap<>();
  private List<String> before = List.of();

  @BeforeEach
  void start() throws IOException {
    for (var file : List.of("bin/containerd", "bin/runc", "proc/self/limits", "etc/ssl/certs/ca-certificates.crt")) {
      write(file, "old");
    }
    variables.putAll(Map.of("PATH", root + "/local:" + root + "/bin", "SSL_CERT_FILE", root + "/own.pem",
        "SSL_CERT_DIR", root + "/first:" + root + "/second", "INVOCATION_ID", "1", "HTTP_PROXY", "old"));
    before = checksums();
  }

  @ParameterizedTest
  @ValueSource(strings = {"INVOCATION_ID", "JOURNAL_STREAM", "SYSTEMD_EXEC_PID", "WATCHDOG_PID", "KEELSON_JOIN"})
  void a_variable_of_one_start_or_of_the_agent_is_no_change(String name) throws IOException {
    variables.put(name, "2");
    assertEquals(List.of(), changes());
  }

  @Test
  void any_other_variable_is_a_change_when_it_is_set_or_removed() throws IOException {
    variables.put("GODEBUG", "http2client=0");
    assertEquals(List.of("variables"), changes());
    variables.keySet().removeAll(List.of("GODEBUG", "HTTP_PROXY"));
    assertEquals(List.of("variables"), changes());
  }

  @ParameterizedTest
  @CsvSource({"bin/containerd, programs", "local/containerd, programs", "bin/runc, programs",
      "proc/self/limits, limits", "etc/ssl/certs/ca-certificates.crt, CAs", "etc/ssl/certs/new.pem, CAs",
      "etc/pki/tls/certs/ca-bundle.crt, CAs", "etc/ssl/cert.pem, CAs", "own.pem, CAs", "second/new.pem, CAs"})
  void a_new_file_changes_its_kind_of_input(String file, String kind) throws IOException {
    write(file, "longer");
    assertEquals(List.of(kind), changes());
  }

  @Test
  void a_program_is_new_also_with_the_size_and_time_of_the_old_one() throws IOException {
    var old = root.resolve("bin/containerd");
    var next = Files.setLastModifiedTime(write("bin/containerd.new", "new"), Files.getLastModifiedTime(old));
    Files.move(next, old, StandardCopyOption.REPLACE_EXISTING);
    assertEquals(List.of("programs"), changes());
  }

  @Test
  void a_broken_link_and_another_program_are_no_change() throws IOException {
    Files.createSymbolicLink(root.resolve("etc/ssl/certs/broken.0"), Path.of("gone.pem"));
    write("bin/curl", "new");
    assertEquals(List.of(), changes());
  }

  @Test
  void without_a_record_everything_has_changed() throws IOException {
    assertEquals(List.of("programs", "variables", "CAs", "limits"), StartInputs.changes(List.of(), checksums()));
  }

  private Path write(String name, String text) throws IOException {
    var file = root.resolve(name);
    Files.createDirectories(requireNonNull(file.getParent()));
    assertTrue(Files.writeString(file, text).toFile().setExecutable(true));
    return file;
  }

  private List<String> checksums() throws IOException {
    return new StartInputs(root, variables).checksums("runc");
  }

  private List<String> changes() throws IOException {
    return StartInputs.changes(before, checksums());
  }
}
