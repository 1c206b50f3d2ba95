package dev.keelson.orchestrator.operations.files;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.base.time.SystemTime;
import dev.keelson.orchestrator.client.Transport;
import dev.keelson.orchestrator.client.files.CatalogFollower;
import dev.keelson.orchestrator.client.files.FileCatalog;
import dev.keelson.orchestrator.client.files.FileClient;
import dev.keelson.orchestrator.client.files.SharedFile;
import dev.keelson.orchestrator.fixture.Patience;
import dev.keelson.orchestrator.live.LiveApi;
import dev.keelson.orchestrator.server.ApiServer;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.user.User;
import dev.keelson.serving.lifecycle.Closer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Two servers, which both follow the catalog of the first. */
@Timeout(180)
final class FileRoutesTest {
  private static final User NODE =
      new User("system:node:n", "", List.of("system:nodes", "system:authenticated"), Map.of());

  private final Closer parts = new Closer();
  private final Set<String> down = ConcurrentHashMap.newKeySet();

  @TempDir
  private Path directory;
  private ApiServer first;
  private ApiServer second;
  private CatalogFollower secondFollower;
  private FileCatalog catalog;
  private Path source;
  private SharedFile file;

  @BeforeEach
  void start() throws IOException {
    first = parts.add(LiveApi.start(Files.createDirectory(directory.resolve("keys-a")))).server();
    second = parts.add(LiveApi.start(Files.createDirectory(directory.resolve("keys-b")))).server();
    var _ = serve("a", first, "b", second);
    secondFollower = serve("b", second, "a", first);
    catalog = new FileCatalog(first.client(User.SERVER));
    var content = new byte[5_000_001];
    new Random(1).nextBytes(content);
    source = Files.write(directory.resolve("source"), content);
    file = SharedFile.of(source);
  }

  @AfterEach
  void stop() {
    parts.close();
  }

  /** Watches as a node, which shows that nodes may. */
  private CatalogFollower serve(String name, ApiServer server, String otherName, ApiServer other) {
    var others = new OtherServers(() -> Map.of(otherName, () -> {
      if (down.contains(otherName)) {
        throw new IOException("connection refused");
      }
      return admin(other);
    }));
    var follower = parts.add(new CatalogFollower(first.client(NODE)));
    var own = new FileDirectory(name, directory.resolve(name), others, follower::wake, SystemTime.CLOCK);
    new FileRoutes(own, others).addTo(server.routes());
    follower.start(own::reconcile);
    return follower;
  }

  private static FileClient admin(ApiServer server) {
    return new FileClient(server.transport(User.SERVER));
  }

  private Path copy(String server) {
    return directory.resolve(server).resolve(file.sha256());
  }

  private void assertDownloads(ApiServer server) throws Exception {
    new FileClient(server.transport(NODE)).download(file, directory.resolve("node/file"));
    assertEquals(-1, Files.mismatch(source, directory.resolve("node/file")));
  }

  private static void await(BooleanSupplier condition) throws InterruptedException {
    for (var patience = new Patience(); !condition.getAsBoolean(); Thread.sleep(10)) {
      assertTrue(patience.lasts());
    }
  }

  private static void assertFails(String phrase, Executable action) {
    var message = String.valueOf(assertThrows(IOException.class, action).getMessage());
    assertTrue(message.contains(phrase), message);
  }

  @Test
  void an_upload_returns_when_all_servers_have_the_file_and_a_damaged_copy_is_replaced() throws Exception {
    assertEquals(List.of(), admin(first).upload(source, file));
    assertTrue(file.matches(copy("b")));
    catalog.put(Map.of("package/x", file));

    Files.setLastModifiedTime(Files.write(copy("a"), new byte[(int) file.size()]), FileTime.fromMillis(0));
    assertFails("wrong checksum", () -> assertDownloads(first));
    assertFalse(Files.exists(directory.resolve("node/file")));
    await(() -> copy("a").toFile().lastModified() > 0);
    assertDownloads(first);
  }

  @Test
  void a_server_that_missed_the_upload_follows_the_catalog() throws Exception {
    down.add("b");
    assertEquals(List.of("server b has no copy yet: connection refused"), admin(first).upload(source, file));
    catalog.put(Map.of("a name: any", file));
    catalog.put(Map.of("another", file));
    assertEquals(Map.of("a name: any", file, "another", file), catalog.read());
    await(() -> Files.exists(copy("b")));

    catalog.remove(List.of("a name: any", "another"));
    await(() -> Files.notExists(copy("b")));
  }

  @Test
  void a_server_without_a_copy_relays_the_file() throws Exception {
    assertFails("no running server has the file", () -> assertDownloads(second));
    down.add("b");
    secondFollower.close();
    var _ = admin(first).upload(source, file);
    assertDownloads(second);
    assertFalse(Files.exists(copy("b")));
  }

  @Test
  void nodes_cannot_write_and_other_users_cannot_read() {
    var node = new FileClient(first.transport(NODE));
    assertFails("forbidden", () -> node.upload(source, file));
    assertFails("forbidden", () -> node.requestCopies(file, FileClient.Scope.CLUSTER, true));
    var asNode = new FileCatalog(first.client(NODE));
    assertEquals(403, assertThrows(Refusal.class, () -> asNode.put(Map.of("x", file))).code());
    catalog.put(Map.of("x", file));
    assertEquals(403, assertThrows(Refusal.class, () -> asNode.remove(List.of("x"))).code());
    var user = new FileClient(first.transport(new User("ann", "", List.of("system:authenticated"), Map.of())));
    assertFails("forbidden", () -> user.download(file, directory.resolve("copy")));
  }

  @Test
  void bad_uploads_leave_nothing() {
    assertFails("wrong checksum", () -> admin(first).upload(source, new SharedFile("0".repeat(64), file.size())));
    assertFails("not enough space", () -> admin(first).upload(source, new SharedFile(file.sha256(), 1L << 60)));
    assertFails("does not continue", () -> admin(first).upload(source, new SharedFile(file.sha256(), 10)));
    for (var target : List.of("member?size=1&offset=0", file.sha256() + "?size=1&offset=-1", file.sha256())) {
      var request = new Transport.Request("PUT", FileClient.PATH + target, FileClient.CONTENT_TYPE, new byte[1]);
      assertEquals(400, first.transport(User.SERVER).send(request).status(), target);
    }
    assertEquals(0, requireNonNull(directory.resolve("a").toFile().list()).length);
  }
}
