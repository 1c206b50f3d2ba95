package dev.keelson.orchestrator.operations.join;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.keelson.base.UserError;
import dev.keelson.orchestrator.client.join.JoinToken;
import dev.keelson.orchestrator.pki.ClusterSeal;
import dev.keelson.orchestrator.pki.SealedBox;
import dev.keelson.orchestrator.storage.MemoryStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerTokensTest {
  private final SecureRandom random = new SecureRandom();
  private final MemoryStore store = new MemoryStore(true);
  private final ClusterSeal authority = newKey();

  @TempDir
  private Path a;

  @TempDir
  private Path b;

  private ClusterSeal newKey() {
    return new ClusterSeal(List.of(new SealedBox(random.generateSeed(32), ServerTokens.PURPOSE)));
  }

  private ServerTokens at(Path certDir) {
    return new ServerTokens(store, authority, certDir, random);
  }

  private static JoinToken file(Path certDir) throws IOException {
    return JoinToken.read(certDir.resolve(JoinToken.SERVER_FILE)).orElseThrow();
  }

  @Test
  void a_cluster_has_no_token_until_one_is_asked_for_and_then_every_server_has_it() throws IOException {
    assertEquals(Optional.empty(), at(a).reconcile(false));
    var token = at(a).reconcile(true).orElseThrow().token();
    assertEquals(Optional.of(token), at(b).read());
    assertEquals(token, at(b).reconcile(false).orElseThrow().token());
    assertEquals(List.of(token, token), List.of(file(a), file(b)));
    var stored = store.get("/registry/keelson/server-token").object().orElseThrow().value();
    assertFalse(new String(stored, StandardCharsets.UTF_8).contains(token.key().orElseThrow()));
  }

  @Test
  void a_restart_does_not_bring_a_replaced_token_back() throws IOException {
    var leaked = at(a).reconcile(true).orElseThrow().token();
    at(b).reconcile(false);
    assertEquals(Optional.of(leaked.id()), at(a).rotate().predecessor());
    var latest = at(a).rotate().token();
    assertEquals(leaked, file(b));
    assertEquals(latest, at(b).reconcile(false).orElseThrow().token());
    assertEquals(latest, file(b));
  }

  @Test
  void a_new_token_in_the_file_replaces_that_of_the_cluster() throws IOException {
    var old = at(a).reconcile(true).orElseThrow().token();
    var written = JoinToken.forServers(random);
    written.write(b.resolve(JoinToken.SERVER_FILE));
    assertEquals(Optional.of(new ServerTokens.Current(written, Optional.of(old.id()))), at(b).reconcile(false));
  }

  @Test
  void the_token_outlives_a_rotation_of_the_ca() throws IOException {
    var token = at(a).reconcile(true).orElseThrow().token();
    var next = newKey();
    at(a).reseal(new ClusterSeal(List.of(next.boxes().getFirst(), authority.boxes().getFirst())));
    assertEquals(Optional.of(token), new ServerTokens(store, next, b, random).read());
    assertEquals(Optional.empty(), at(b).read());
  }

  @Test
  void a_new_ca_needs_a_new_token() throws IOException {
    var old = at(a).reconcile(true).orElseThrow().token();
    var replaced = new ServerTokens(store, newKey(), a, random);
    assertEquals(Optional.empty(), replaced.read());
    assertNotEquals(old, replaced.reconcile(false).orElseThrow().token());
  }

  @Test
  void the_file_may_have_been_saved_by_an_editor() throws IOException {
    var token = JoinToken.forServers(random);
    Files.writeString(a.resolve(JoinToken.SERVER_FILE), "\uFEFF " + token.text() + " \r\n\r\n");
    assertEquals(token, file(a));
    Files.writeString(a.resolve(JoinToken.SERVER_FILE), token.bearer());
    assertThrows(UserError.class, () -> TokenRegistration.checkFiles(a));
    Files.writeString(a.resolve(JoinToken.SERVER_FILE), "");
    assertThrows(IOException.class, () -> TokenRegistration.checkFiles(a));
  }
}
