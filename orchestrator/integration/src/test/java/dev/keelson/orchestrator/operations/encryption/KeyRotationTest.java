package dev.keelson.orchestrator.operations.encryption;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.base.UserError;
import dev.keelson.orchestrator.encryption.Encryption;
import dev.keelson.orchestrator.encryption.Prefix;
import dev.keelson.orchestrator.fixture.TokenKeyFiles;
import dev.keelson.orchestrator.history.HistoryKey;
import dev.keelson.orchestrator.history.RecordedObjects;
import dev.keelson.orchestrator.operations.encryption.KeyRotation.Progress;
import dev.keelson.orchestrator.operations.encryption.KeyRotation.Stage;
import dev.keelson.orchestrator.operations.shared.KeyHandover;
import dev.keelson.orchestrator.pki.EncryptionKeys;
import dev.keelson.orchestrator.pki.Issuer;
import dev.keelson.orchestrator.pki.KeyFlags;
import dev.keelson.orchestrator.pki.PkiDirectory;
import dev.keelson.orchestrator.pki.SharedKeyFiles;
import dev.keelson.orchestrator.server.page.ProgramRoutes;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.storage.MemoryStore;
import dev.keelson.orchestrator.storage.PageQuery;
import dev.keelson.orchestrator.storage.PageResult;
import dev.keelson.orchestrator.storage.StoreScan;
import dev.keelson.orchestrator.storage.Stored;
import dev.keelson.serving.lifecycle.Closer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Clock;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Servers with their own key files on one store. */
final class KeyRotationTest {
  private static final String SECRETS = "/registry/secrets/";
  private static final byte[] VALUE = "{\"metadata\":{}}".getBytes(UTF_8);
  private static final int COUNT = 150;

  private final MemoryStore raw = new MemoryStore(true);
  private final Closer parts = new Closer();
  private final AtomicReference<Optional<String>> olderMember = new AtomicReference<>(Optional.empty());
  private Map<String, String> firstFiles = Map.of();

  @TempDir
  private Path home;

  private final class TestServer {
    final Path certDir = Files.createTempDirectory(home, "pki");
    final KeyHandover handover;
    final ServerEncryption encryption;
    final KeyRotation rotation;

    TestServer(long id, MemoryStore store, Map<String, String> files) throws IOException {
      SharedKeyFiles.install(certDir, files);
      handover = new KeyHandover(store, certDir, id,
          () -> List.of(new KeyHandover.Server(1, "a", true), new KeyHandover.Server(2, "b", true)));
      encryption = parts.add(
          new ServerEncryption(new EncryptionFlags(), certDir, store, olderMember::get, Clock.systemUTC()));
      rotation = encryption.rotation(handover);
      handover.catchUp();
      encryption.open(false);
      encryption.serve(new ProgramRoutes(), handover);
    }

    /** What its background thread does after a change, at a moment that the test chooses. */
    void confirm() throws IOException {
      handover.publish(_ -> Map.of());
    }

    int readable() {
      var found = new ArrayList<Stored>();
      StoreScan.forEach(encryption.store(), SECRETS, found::add);
      return found.size();
    }
  }

  @BeforeEach
  void createCluster() throws IOException {
    var clock = Clock.systemUTC();
    new PkiDirectory(TokenKeyFiles.in(home), new Issuer(clock, new SecureRandom()), clock).ensureShared(KeyFlags.NONE);
    firstFiles = SharedKeyFiles.read(home);
    IntStream.range(0, COUNT).forEach(i -> raw.put(SECRETS + "default/" + i, VALUE));
  }

  @AfterEach
  void close() {
    parts.close();
  }

  @Test
  void at_every_step_all_servers_read_all_secrets_and_a_backup_can_be_restored() throws IOException {
    var a = new TestServer(1, raw, firstFiles);
    var b = new TestServer(2, raw, firstFiles);
    int count = COUNT;
    for (var key : List.of("key-1", "key-2")) {
      var filesOfBackup = SharedKeyFiles.read(b.certDir); // a backup reads them before the store
      for (var progress = Progress.START; progress.stage() != Stage.DONE; ) {
        progress = a.rotation.step(progress);
        for (var server : List.of(a, b)) {
          server.encryption.store().create(SECRETS + "a/" + count++, VALUE);
        }
        assertEquals(List.of(count, count, count), List.of(a.readable(), b.readable(), restored(filesOfBackup)));
        if (!progress.waitingFor().isEmpty()) {
          assertEquals(List.of("b"), progress.waitingFor());
          b.confirm();
        }
      }
      assertEquals(Map.of(new Prefix("secretbox:v1", key), (long) count), a.rotation.countByKey());
      assertFalse(b.rotation.isUnfinished());
    }
    assertFalse(Files.readString(b.certDir.resolve(SharedKeyFiles.ENCRYPTION)).contains("key-1"));
    assertEquals(new PageResult.Compacted(), raw.page(new PageQuery(SECRETS, SECRETS, 0, COUNT)));

    var refused = assertThrows(UserError.class,
        () -> new ServerEncryption(new EncryptionFlags(), home, raw, Optional::empty, Clock.systemUTC()).open(false));
    assertTrue(String.valueOf(refused.getMessage()).contains("secretbox key \"key-2\", but this server has no"));
  }

  @Test
  void a_rotation_that_was_interrupted_after_any_step_is_finished_at_another_server() throws IOException {
    var a = new TestServer(1, raw, firstFiles);
    var b = new TestServer(2, raw, firstFiles);
    for (int steps = 1; steps <= 8; steps++) {
      var progress = Progress.START;
      for (int i = 0; i < steps; i++) {
        progress = a.rotation.step(progress);
        b.confirm();
      }
      var unfinished = b.rotation.isUnfinished() ? Optional.of(progress.key()) : Optional.<String>empty();
      var done = Progress.START;
      while (done.stage() != Stage.DONE) {
        done = b.rotation.step(done);
        a.confirm();
      }
      assertEquals(unfinished.orElse(done.key()), done.key());
      assertEquals(Map.of(new Prefix("secretbox:v1", done.key()), (long) COUNT), a.rotation.countByKey());
      assertEquals(COUNT, a.readable());
    }
  }

  @Test
  void the_history_of_secrets_is_encrypted_with_each_new_key_and_keeps_its_revisions() throws IOException {
    var a = new TestServer(1, raw, firstFiles);
    var b = new TestServer(2, raw, firstFiles);
    var objects = new RecordedObjects(a.encryption.store(), RecordedObjects.USUAL);
    var secrets = objects.of("secrets");
    secrets.remove(secrets.create(RecordedObjects.object("db", "first")));
    for (var key : List.of("key-1", "key-2")) {
      var before = objects.entries();
      rotate(a, b);
      assertEquals(before, objects.entries());
      secrets.remove(secrets.create(RecordedObjects.object("db", key)));
      StoreScan.forEach(raw, HistoryKey.ROOT, stored -> assertEquals(key, Prefix.of(stored.value()).name()));
    }
    assertEquals(List.of("first", "key-1", "key-2"), objects.replacedValues());

    var withoutKey = parts.add(new Encryption(raw, Clock.systemUTC())).store();
    assertEquals(List.of(), new RecordedObjects(withoutKey, RecordedObjects.USUAL).entries());
  }

  @Test
  void the_old_key_stays_if_a_client_skips_the_rewriting() throws IOException {
    var a = new TestServer(1, raw, firstFiles);
    var b = new TestServer(2, raw, firstFiles);
    var progress = Progress.START;
    while (progress.stage() != Stage.REWRITE) {
      progress = a.rotation.step(progress);
      b.confirm();
    }
    assertEquals(progress, a.rotation.step(Progress.at(Stage.REWRITE, progress.key())));
  }

  @Test
  void nothing_is_encrypted_while_an_older_server_is_a_member() throws IOException {
    olderMember.set(Optional.of("member b runs an older release"));
    var a = new TestServer(1, raw, firstFiles);
    assertTrue(assertThrows(Refusal.class, () -> a.rotation.step(Progress.START)).text().endsWith("older release"));
    assertEquals(firstFiles, SharedKeyFiles.read(a.certDir));

    Files.writeString(a.certDir.resolve(SharedKeyFiles.ENCRYPTION), EncryptionKeys.first(new SecureRandom()).text());
    assertTrue(assertThrows(Refusal.class, () -> a.encryption.open(false)).text().endsWith("older release"));
  }

  @Test
  void a_file_that_was_edited_is_not_overwritten() throws IOException {
    var a = new TestServer(1, raw, firstFiles);
    Files.writeString(a.certDir.resolve(SharedKeyFiles.ENCRYPTION),
        EncryptionKeys.first(new SecureRandom()).text().replace("[secrets]", "[secrets, configmaps]"));
    assertTrue(assertThrows(Refusal.class, () -> a.rotation.step(Progress.START)).text().contains("has been edited"));
  }

  @Test
  void a_file_that_was_deleted_or_replaced_does_not_reach_the_other_servers() throws IOException {
    var a = new TestServer(1, raw, firstFiles);
    var b = new TestServer(2, raw, firstFiles);
    var file = a.certDir.resolve(SharedKeyFiles.ENCRYPTION);
    rotate(a, b);
    var older = Files.readString(file);
    rotate(a, b);
    var good = Files.readString(file);
    var sameName = EncryptionKeys.first(new SecureRandom()).text().replace("key-1", "key-2");
    for (var wrong : List.of("", older, sameName)) {
      SharedKeyFiles.change(a.certDir, Map.of(SharedKeyFiles.ENCRYPTION, wrong));
      assertTrue(assertThrows(Refusal.class, () -> a.rotation.step(Progress.START)).text().contains("lacks a key"));
      b.confirm();
      assertEquals(good, Files.readString(b.certDir.resolve(SharedKeyFiles.ENCRYPTION)));
    }
    Files.writeString(file, good);
    rotate(a, b);
    assertEquals(COUNT, b.readable());
  }

  @Test
  void a_server_that_has_never_had_the_key_does_not_replace_it() throws IOException {
    var a = new TestServer(1, raw, firstFiles);
    var files = new HashMap<>(firstFiles);
    files.put(SharedKeyFiles.ENCRYPTION, EncryptionKeys.first(new SecureRandom()).text());
    new TestServer(2, raw, files).encryption.store().create(SECRETS + "b/one", VALUE);
    assertTrue(assertThrows(Refusal.class, () -> a.rotation.step(Progress.START)).text().contains("lacks a key"));
    assertEquals(firstFiles, SharedKeyFiles.read(a.certDir));
  }

  private static void rotate(TestServer asked, TestServer other) throws IOException {
    for (var progress = Progress.START; progress.stage() != Stage.DONE; other.confirm()) {
      progress = asked.rotation.step(progress);
    }
  }

  @Test
  void a_joining_server_does_not_encrypt_with_a_key_that_the_cluster_lacks() throws IOException {
    var file = Files.writeString(
        home.resolve(SharedKeyFiles.ENCRYPTION), EncryptionKeys.first(new SecureRandom()).text());
    SharedKeyFiles.install(home, firstFiles);
    assertFalse(Files.exists(file));
  }

  private int restored(Map<String, String> files) throws IOException {
    var copy = new MemoryStore(true);
    StoreScan.forEach(raw, "/registry/", stored -> copy.put(stored.key(), stored.value()));
    return new TestServer(1, copy, files).readable();
  }
}
