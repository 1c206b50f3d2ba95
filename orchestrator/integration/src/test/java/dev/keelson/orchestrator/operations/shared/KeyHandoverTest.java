package dev.keelson.orchestrator.operations.shared;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.keelson.orchestrator.fixture.TokenKeyFiles;
import dev.keelson.orchestrator.operations.shared.KeyHandover.Server;
import dev.keelson.orchestrator.pki.CaRotation;
import dev.keelson.orchestrator.pki.Issuer;
import dev.keelson.orchestrator.pki.KeyFlags;
import dev.keelson.orchestrator.pki.PkiDirectory;
import dev.keelson.orchestrator.pki.SharedKeyFiles;
import dev.keelson.orchestrator.storage.MemoryStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class KeyHandoverTest {
  private static final InstantSource NOW = InstantSource.system();
  private static final List<Server> SERVERS = List.of(new Server(1, "a", true), new Server(2, "b", false));
  private static final Map<String, String> CHANGE = Map.of(SharedKeyFiles.ENCRYPTION, "a secret key");

  private final MemoryStore store = new MemoryStore(true);
  private final Issuer issuer = new Issuer(NOW, new SecureRandom());

  @TempDir
  private Path a;

  @TempDir
  private Path b;

  @BeforeEach
  void both_have_the_keys() throws IOException {
    new PkiDirectory(TokenKeyFiles.in(a), issuer, NOW).ensureShared(KeyFlags.NONE);
    SharedKeyFiles.install(b, SharedKeyFiles.read(a));
  }

  private KeyHandover at(Path certDir) {
    return new KeyHandover(store, certDir, certDir.equals(a) ? 1 : 2, () -> SERVERS);
  }

  @Test
  void a_server_that_was_down_gets_all_changes_and_the_store_shows_none() throws IOException {
    var rotation = new CaRotation(issuer, NOW);
    at(a).publish(_ -> CHANGE);
    at(a).publish(rotation::trust);
    at(a).publish(rotation::sign);
    assertEquals(List.of(SERVERS.getLast()), at(a).laggingServers());
    var stored = new String(
        store.get("/registry/keelson/key-changes").object().orElseThrow().value(), StandardCharsets.UTF_8);
    assertFalse(stored.contains("a secret key") || stored.contains("PRIVATE KEY"), stored);

    at(b).apply();
    assertEquals(SharedKeyFiles.read(a), SharedKeyFiles.read(b));
    assertEquals(List.of(), at(a).laggingServers());
  }

  @Test
  void a_server_is_behind_until_it_uses_the_change() throws IOException {
    at(a).publish(_ -> CHANGE);
    var failing = at(b);
    failing.onChange(() -> {
      throw new IOException("unusable");
    });
    assertThrows(IOException.class, failing::apply);
    assertEquals(List.of(SERVERS.getLast()), at(a).laggingServers());
  }

  @Test
  void another_ca_key_reads_nothing() throws IOException {
    at(a).publish(_ -> CHANGE);
    SharedKeyFiles.change(b, Map.of("ca.key", "", "ca.crt", ""));
    new PkiDirectory(b, issuer, NOW).ensureShared(KeyFlags.NONE);
    assertThrows(IOException.class, at(b)::apply);
    assertFalse(Files.exists(b.resolve(SharedKeyFiles.ENCRYPTION)));
  }

  @Test
  void a_change_that_was_cut_off_is_completed() throws IOException {
    var obstacle = Files.createDirectories(a.resolve("ca.crt.new/full"));
    var changes = new CaRotation(issuer, NOW).trust(SharedKeyFiles.read(a));
    assertThrows(IOException.class, () -> SharedKeyFiles.change(a, changes));
    Files.delete(obstacle);
    assertEquals(changes.get("ca.crt"), SharedKeyFiles.read(a).get("ca.crt"));
  }
}
