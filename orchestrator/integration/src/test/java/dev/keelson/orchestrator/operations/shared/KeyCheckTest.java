package dev.keelson.orchestrator.operations.shared;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.base.UserError;
import dev.keelson.orchestrator.fixture.TokenKeyFiles;
import dev.keelson.orchestrator.pki.Issuer;
import dev.keelson.orchestrator.pki.KeyFlags;
import dev.keelson.orchestrator.pki.PkiDirectory;
import dev.keelson.orchestrator.pki.ServingNames;
import dev.keelson.orchestrator.storage.MemoryStore;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

class KeyCheckTest {
  private final MemoryStore store = new MemoryStore(true);

  @TempDir
  private Path home;

  private static PkiDirectory pki(Path directory) {
    return new PkiDirectory(directory, new Issuer(() -> Instant.EPOCH, new SecureRandom()), () -> Instant.EPOCH);
  }

  /** With its own CAs, and the same service account key as all others. */
  private Path keys(String name) throws IOException {
    var directory = TokenKeyFiles.in(home.resolve(name));
    pki(directory).ensureShared(KeyFlags.NONE);
    pki(directory.resolve("etcd")).ensurePeer(ServingNames.ofMember(List.of()));
    return directory;
  }

  private KeyCheck check(Path keys, KeyFlags flags, boolean replaces) {
    return new KeyCheck(keys, flags, home, true, replaces);
  }

  private KeyCheck check(Path keys) {
    return check(keys, KeyFlags.NONE, false);
  }

  private static void assertRefused(String kind, Executable start) {
    var message = String.valueOf(assertThrows(UserError.class, start).getMessage());
    assertTrue(message.contains("the " + kind + " differs") && message.contains("--replace-cluster-keys"), message);
  }

  @Test
  void the_first_server_decides_until_the_operator_replaces_its_keys() throws IOException {
    var first = keys("first");
    var other = keys("other");
    check(first).verifyAgainstStore(store);
    assertRefused("certificate authority", () -> check(other).verifyAgainstStore(store));
    long revision = store.currentRevision();
    check(first).verifyAgainstStore(store);
    assertEquals(revision, store.currentRevision(), "a restart writes nothing");

    check(other, KeyFlags.NONE, true).verifyAgainstStore(store);
    check(other).verifyAgainstStore(store);
    assertRefused("certificate authority", () -> check(first).verifyAgainstStore(store));
  }

  @Test
  void a_service_account_key_is_rotated_with_both_keys_in_between() throws IOException {
    var keys = keys("a");
    var old = keys.resolve("sa.key");
    var next = keys("b").resolve("ca.key");
    check(keys).verifyAgainstStore(store);
    assertRefused("service account key", () -> check(keys, tokens(next), false).verifyAgainstStore(store));
    for (var flags : List.of(tokens(old, next), tokens(next, old), tokens(next))) {
      check(keys, flags, false).verifyAgainstStore(store);
    }
    assertRefused("service account key", () -> check(keys).verifyAgainstStore(store));
  }

  private static KeyFlags tokens(Path... files) {
    return new KeyFlags(Optional.empty(), Optional.empty(), Optional.empty(), List.of(files), Optional.of(files[0]));
  }

  @Test
  void a_server_may_get_a_client_ca_of_its_operator() throws IOException {
    var keys = keys("a");
    check(keys).verifyAgainstStore(store);
    long revision = store.currentRevision();
    var flags = new KeyFlags(
        Optional.of(keys("b").resolve("ca.crt")), Optional.empty(), Optional.empty(), List.of(), Optional.empty());
    check(keys, flags, false).verifyAgainstStore(store);
    assertNotEquals(revision, store.currentRevision());
  }

  @Test
  void a_cluster_of_an_earlier_version_is_known_by_its_published_ca() throws IOException {
    var keys = keys("a");
    store.put("/registry/configmaps/kube-system/extension-apiserver-authentication",
        Records.encode(Map.of("data", Map.of("client-ca-file", Files.readString(keys.resolve("ca.crt"))))));
    assertRefused("certificate authority", () -> check(keys("other")).verifyAgainstStore(store));
    check(keys).verifyAgainstStore(store);
  }

  @Test
  void a_member_notices_changed_keys_without_the_store() throws IOException {
    var keys = keys("a");
    check(keys).verifyBeforeStart();
    check(keys).remember();
    Files.delete(keys.resolve("sa.pub"));
    check(keys).verifyBeforeStart();

    Files.copy(keys("b").resolve("etcd/ca.crt"), keys.resolve("etcd/ca.crt"), StandardCopyOption.REPLACE_EXISTING);
    assertRefused("certificate authority for peers", () -> check(keys).verifyBeforeStart());
    new KeyCheck(keys, KeyFlags.NONE, home, false, false).verifyBeforeStart();
    assertRefused("certificate authority", () -> check(home.resolve("lost")).verifyBeforeStart());
    check(home.resolve("lost"), KeyFlags.NONE, true).verifyBeforeStart();
  }

  @Test
  void a_short_copy_of_the_fingerprints_is_written_again() throws IOException {
    var keys = keys("a");
    Files.writeString(home.resolve("key-fingerprints.json"), "{\"auth");
    check(keys).verifyBeforeStart();
    check(keys).remember();
    assertRefused("certificate authority", () -> check(home.resolve("lost")).verifyBeforeStart());
  }
}
