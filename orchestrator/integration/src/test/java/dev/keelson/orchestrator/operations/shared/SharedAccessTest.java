package dev.keelson.orchestrator.operations.shared;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.base.UserError;
import dev.keelson.orchestrator.program.ServerCommand;
import dev.keelson.orchestrator.storage.MemoryStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** Servers must not differ in authentication and authorization without anybody noticing. */
final class SharedAccessTest {
  private final MemoryStore store = new MemoryStore(true);

  private static SharedSettings server(String... flags) {
    var command = new CommandLine(new ServerCommand());
    command.parseArgs(flags);
    return new SharedSettings(command.getCommandSpec());
  }

  private Map<String, String> start(boolean replaces, String... flags) {
    var server = server(flags);
    server.inherit(store, replaces);
    return server.current(new MemoryStore(true));
  }

  @Test
  void the_audit_policy_is_among_the_files_that_servers_compare() {
    assertEquals(Map.of("audit-policy-file", Path.of("/p.yaml")), server("--audit-policy-file=/p.yaml").accessFiles());
  }

  @Test
  void an_older_cluster_turns_oidc_on_and_changes_to_a_file_that_every_server_needs(@TempDir Path directory)
      throws IOException {
    var _ = new StoredRecord<>(store, "settings", Object.class).update(_ -> Map.of("flags", Map.of()));
    assertThrows(UserError.class, () -> start(false, "--oidc-issuer-url=https://a"));
    start(true, "--oidc-issuer-url=https://a", "--oidc-required-claim=a=b");
    assertEquals("a=b", start(false).get("oidc-required-claim"));
    var file = Files.createFile(directory.resolve("authn.yaml"));
    start(true, "--authentication-config=" + file);
    assertEquals(file.toString(), start(false).get("authentication-config"));
    assertEquals("", start(false).get("oidc-required-claim"));
    Files.delete(file);
    var message = String.valueOf(assertThrows(UserError.class, () -> start(false)).getMessage());
    assertTrue(message.contains("copy the file from another server"), message);
  }

  @Test
  void a_lasting_difference_between_files_is_reported_once(@TempDir Path directory) throws IOException {
    var names = List.of("a", "b");
    var file = Files.writeString(directory.resolve("b"), "one\r\n");
    var a = new AccessFiles(store, "a", Map.of("f", Files.writeString(directory.resolve("a"), "one\n")), () -> names);
    var b = new AccessFiles(store, "b", Map.of("f", file), () -> names);
    for (var server : List.of(a, b, a, b)) {
      assertEquals(List.of(), server.compare());
    }
    Files.writeString(file, "two\n");
    assertEquals(List.of(), b.compare());
    assertTrue(b.compare().getFirst().contains("--f differs between this server and a"));
    assertEquals(List.of(), b.compare());
  }
}
