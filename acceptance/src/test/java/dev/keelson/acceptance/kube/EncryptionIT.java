package dev.keelson.acceptance.kube;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.acceptance.cluster.Await;
import dev.keelson.acceptance.cluster.Program;
import dev.keelson.orchestrator.client.join.JoinToken;
import dev.keelson.orchestrator.fixture.TokenKeyFiles;
import dev.keelson.orchestrator.operations.backup.file.BackupSecret;
import dev.keelson.orchestrator.pki.SharedKeyFiles;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A cluster that turns encryption on, grows to three servers, changes its key, and returns to an earlier backup. */
@Tag("api")
final class EncryptionIT {
  /** Without repetitions, so that compression leaves them as they are. */
  private static final String EARLY = "qZ7wK2xV9mB4tH6jR1cY8n";
  private static final String LATE = "Lp3GfD5sA0uEoI-iWaT_Xe";
  private static final String IN_CONFIG_MAP = "Ng+Uv=Sy.Jk,Cb;Fh:Md!O";

  @TempDir
  private Path home;

  @Test
  void no_file_has_a_secret_and_every_server_and_backup_has_the_keys() throws Exception {
    try (var a = new JoiningServer(home, "a"); var b = new JoiningServer(home, "b");
        var c = new JoiningServer(home, "c"); var restored = new JoiningServer(home, "restored")) {
      TokenKeyFiles.in(a.pki());
      found(a);
      createSecret(a, "early", EARLY);
      flushUntilStored(a, EARLY);
      expect(0, "All Secrets are encrypted with key-1.", secrets(a, "rotate"));

      var ticket = a.token("--as=server");
      b.join(ticket).awaitReady();
      c.join(ticket).awaitReady();
      createSecret(b, "late", LATE);
      expect(0, "created", kubectl(b, "create", "configmap", "plain", "--from-literal=value=" + IN_CONFIG_MAP));
      for (var server : List.of(a, b, c)) {
        assertSecrets(server);
        flushUntilStored(server, IN_CONFIG_MAP); // written after the Secret, so that is in the files too
        assertEquals(Set.of(), partsWith(LATE, server.data()));
      }
      var backup = home.resolve("backups/key-1.backup");
      expect(0, "read back", keelson("backup", "save", backup.toString(), "--config="
          + Files.writeString(home.resolve("config.yaml"), "server:\n  data-dir: " + a.data() + "\n")));

      loseKey(c, a, ticket);
      expect(1, "\"keelson secrets rotate\" continues it", secrets(a, "rotate", "--timeout=1ms"));
      expect(0, "All Secrets are encrypted with key-2.", secrets(c, "rotate"));
      expect(0, "stored with secretbox key \"key-2\"", secrets(b, "status"));
      for (var server : List.of(a, b, c)) {
        assertSecrets(server);
        assertFalse(Files.readString(server.pki().resolve(SharedKeyFiles.ENCRYPTION)).contains("key-1"));
      }
      List.of(a, b, c).forEach(JoiningServer::kill);

      new RestoreTarget(restored.data(), restored.pki(), restored.peerUrl())
          .restore(backup, BackupSecret.ofTokenFile(a.pki().resolve(JoinToken.SERVER_FILE)), a.data());
      assertEquals(Set.of("store"), partsWith(IN_CONFIG_MAP, restored.data()));
      for (var value : List.of(EARLY, LATE)) {
        assertEquals(Set.of(), partsWith(value, restored.data()));
        assertEquals(Set.of(), partsWith(value, home.resolve("backups")));
      }
      found(restored);
      assertSecrets(restored);
    }
  }

  private static void found(JoiningServer server) {
    server.start("--name=a", "--listen-peer-urls=" + server.peerUrl(),
        "--initial-advertise-peer-urls=" + server.peerUrl()).awaitReady();
  }

  /** While the server is down, the key cannot be changed. */
  private void loseKey(JoiningServer server, JoiningServer other, String ticket) throws IOException {
    server.kill();
    var file = server.pki().resolve(SharedKeyFiles.ENCRYPTION);
    var keys = Files.readString(file);
    Files.delete(file);
    server.join(ticket).assertRefused("is encrypted with the secretbox key \"key-1\", but this server has no"
        + " encryption configuration: copy the file from another server");
    expect(1, "the server c does not respond, but has to confirm the new key", secrets(other, "rotate"));
    assertEquals(keys, Files.readString(other.pki().resolve(SharedKeyFiles.ENCRYPTION)));
    Files.writeString(file, keys);
    server.join(ticket).awaitReady();
    Await.until("all servers report their keys", JoiningServer.LIMIT, other::log,
        () -> !secrets(other, "status").output().matches("(?s).*(does not respond|no keys|quorum).*"));
  }

  /** A defragmentation writes the state to the store's files, but in the background. */
  private static void flushUntilStored(JoiningServer server, String text) {
    server.etcdctl("defrag");
    Await.until("the log and the store have " + text, JoiningServer.LIMIT, server::log, () -> {
      assertEquals(Set.of("log", "store"), partsWith(text, server.data()));
      return true;
    });
  }

  /** Searches every file for the text, also in base64; returns the directories of {@code member}, or other paths. */
  private static Set<String> partsWith(String text, Path directory) throws IOException {
    var encoded = Base64.getEncoder().encodeToString(text.getBytes(UTF_8));
    var parts = new HashSet<String>();
    Files.walkFileTree(directory, new SimpleFileVisitor<>() {
      @Override
      public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
        try {
          var content = attributes.isRegularFile() ? Files.readString(file, ISO_8859_1) : "";
          if (content.contains(text) || content.contains(encoded)) {
            parts.add(directory.relativize(file).toString().replaceFirst("^member/([^/]+)/.*", "$1"));
          }
          return FileVisitResult.CONTINUE;
        } catch (IOException failed) {
          return visitFileFailed(file, failed);
        }
      }

      // A running server replaces files.
      @Override
      public FileVisitResult visitFileFailed(Path file, IOException failed) throws IOException {
        return failed instanceof NoSuchFileException ? FileVisitResult.CONTINUE : super.visitFileFailed(file, failed);
      }
    });
    return parts;
  }

  private void createSecret(JoiningServer server, String name, String value) {
    expect(0, "created", kubectl(server, "create", "secret", "generic", name, "--from-literal=value=" + value));
  }

  private void assertSecrets(JoiningServer server) {
    expect(0, EARLY + LATE,
        kubectl(server, "get", "secrets", "-o", "go-template={{range .items}}{{.data.value | base64decode}}{{end}}"));
  }

  private Command secrets(JoiningServer server, String... words) {
    return run(List.of(Program.keelson().toString(), "secrets", kubeconfig(server)), words);
  }

  private Command kubectl(JoiningServer server, String... words) {
    return run(List.of("kubectl", kubeconfig(server), "--cache-dir=" + home.resolve("cache")), words);
  }

  private Command keelson(String... words) {
    return run(List.of(Program.keelson().toString()), words);
  }

  private static String kubeconfig(JoiningServer server) {
    return "--kubeconfig=" + server.pki().resolve("admin.conf");
  }

  private Command run(List<String> start, String... words) {
    return Command.run(
        Stream.concat(start.stream(), Stream.of(words)).toList(), Map.of("TMPDIR", home.toString()), home, "");
  }

  private static void expect(int exit, String text, Command command) {
    assertEquals(exit, command.exit(), command.output());
    assertTrue(command.output().contains(text), command.output());
  }
}
