package dev.keelson.acceptance.kube;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.acceptance.cluster.Await;
import dev.keelson.acceptance.cluster.Program;
import dev.keelson.orchestrator.fixture.TokenKeyFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** Damages the first of three servers, whose flags would found a new cluster in an empty directory. */
@Tag("failover")
final class RepairIT {
  private static final String GARBAGE = "garbage";

  @TempDir
  private Path home;

  @Test
  void a_damaged_server_joins_again_while_a_majority_agrees_and_not_in_a_loop() throws IOException {
    try (var a = new JoiningServer(home, "a"); var b = new JoiningServer(home, "b");
        var c = new JoiningServer(home, "c")) {
      formCluster(a, b, c);
      a.etcdctl("put", "kept", "acknowledged");
      Await.until("a knows its peers", JoiningServer.LIMIT, a::log,
          () -> Files.readString(a.data().resolve("member/peers.json")).contains(c.peerUrl()));

      repairStoreOnceThereIsAMajority(a, b, c);
      awaitOutput("StoreRepaired", () -> events(b));
      awaitOutput("DamagedMemberRemoved", () -> events(b));
      awaitOutput("a: " + copies(a).getFirst(), () -> run(Program.keelson().toString(), "status", kubeconfig(b)));
      repairLogDespiteAKill(a, b);

      var last = voter(b, a);
      damage(a, "store", "CURRENT");
      start(a, true).assertRefused("has been repaired 2 times within 24 hours");
      assertEquals(last, voter(b, a));
      assertEquals(2, copies(a).size());
    }
  }

  @ParameterizedTest(name = "initial check: {0}")
  @ValueSource(booleans = {false, true})
  void a_server_whose_keys_differ_from_the_majority_repairs_itself(boolean checksInitially)
      throws IOException, RocksDBException {
    try (var a = new JoiningServer(home, "a"); var b = new JoiningServer(home, "b");
        var c = new JoiningServer(home, "c")) {
      formCluster(a, b, c);
      var old = voter(a, c);
      c.etcdctl("put", "kept", "acknowledged");
      c.stop();
      tamper(c.data().resolve("member/store"));

      c.start("--initial-corrupt-check=" + checksInitially).awaitLog("found data inconsistency with peers");
      Await.until("c is repaired or exits", JoiningServer.LIMIT, c::log,
          () -> c.log().contains("Moved the damaged data") || !c.isRunning());
      if (!c.isRunning()) {
        assertFalse(checksInitially, c::log);
        c.start(); // as systemd would, if the verdict came after the server was ready
      }
      c.awaitReady();
      assertNotEquals(old, voter(a, c));
      assertTrue(c.etcdctl("get", "kept").contains("acknowledged"));
      awaitOutput("StoreRepaired", () -> events(b));
      assertEquals("", a.etcdctl("alarm", "list").strip());
    }
  }

  private static void formCluster(JoiningServer a, JoiningServer b, JoiningServer c) throws IOException {
    TokenKeyFiles.in(a.pki());
    start(a, true).awaitReady();
    var ticket = a.token("--as=server");
    b.join(ticket).awaitReady();
    c.join(ticket).awaitReady();
  }

  /** Changes a value in a stopped member's store, with valid checksums, as a fault in memory or software would. */
  private static void tamper(Path store) throws IOException, RocksDBException {
    var state = store.resolve(Files.readString(store.resolve("live")).strip());
    try (var database = RocksDB.open(state.toString()); var rows = database.newIterator()) {
      int changed = 0;
      for (rows.seekToFirst(); rows.isValid(); rows.next()) {
        var value = new String(rows.value(), ISO_8859_1);
        if (value.contains("acknowledged")) {
          database.put(rows.key(), value.replace("acknowledged", "unasked for!").getBytes(ISO_8859_1));
          changed++;
        }
      }
      assertNotEquals(0, changed);
      database.compactRange();
    }
  }

  private static void repairStoreOnceThereIsAMajority(JoiningServer a, JoiningServer b, JoiningServer c)
      throws IOException {
    var old = voter(b, a);
    var damaged = damage(a, "store", "CURRENT");
    start(a, false).assertRefused("it has --auto-repair=false");

    c.kill();
    start(a, true).awaitLog("no healthy majority has confirmed it");
    a.kill();
    assertEquals(List.of(), copies(a));
    c.start().awaitReady();
    assertEquals(old, voter(b, a));

    start(a, true).awaitReady();
    assertNotEquals(old, voter(b, a));
    assertEquals(GARBAGE, Files.readString(copies(a).getFirst().resolve(damaged)));
    assertTrue(a.etcdctl("get", "kept").contains("acknowledged"));
  }

  private static void repairLogDespiteAKill(JoiningServer a, JoiningServer b) throws IOException {
    var old = voter(b, a);
    var damaged = damage(a, "log", "raft-meta");
    start(a, true).awaitLog("Moved the damaged data");
    a.kill();
    start(a, true).awaitReady();
    assertFalse(a.log().contains("Moved the damaged data"), a::log);
    assertNotEquals(old, voter(b, a));
    assertEquals(GARBAGE, Files.readString(copies(a).getLast().resolve(damaged)));
    assertTrue(a.etcdctl("get", "kept").contains("acknowledged"));
  }

  private static JoiningServer start(JoiningServer first, boolean repairs) {
    return first.start("--name=a", "--listen-peer-urls=" + first.peerUrl(),
        "--initial-advertise-peer-urls=" + first.peerUrl(), "--auto-repair=" + repairs);
  }

  /** Kills the server and overwrites a file. Returns its path within the member's directory. */
  private static Path damage(JoiningServer server, String directory, String name) throws IOException {
    server.kill();
    var member = server.data().resolve("member");
    try (var files = Files.walk(member.resolve(directory))) {
      return member.relativize(
          Files.writeString(files.filter(file -> file.endsWith(name)).findFirst().orElseThrow(), GARBAGE));
    }
  }

  private static List<Path> copies(JoiningServer server) throws IOException {
    try (var entries = Files.list(server.data().resolve("member"))) {
      return entries.filter(entry -> entry.getFileName().toString().startsWith("replaced-")).sorted().toList();
    }
  }

  /** The id of a server's member, in a cluster of three voters. */
  private static String voter(JoiningServer at, JoiningServer server) {
    at.etcdctl("get", "any"); // a linearizable read, so that the list is current
    var members = at.etcdctl("member", "list").lines().map(line -> List.of(line.split(", ", -1))).toList();
    assertEquals(List.of("false", "false", "false"), members.stream().map(fields -> fields.get(5)).toList());
    return members.stream().filter(fields -> fields.contains(server.peerUrl())).findFirst().orElseThrow().getFirst();
  }

  private static String events(JoiningServer at) {
    return at.etcdctl("get", "--prefix", "/registry/events/kube-system/");
  }

  private static String kubeconfig(JoiningServer server) {
    return "--kubeconfig=" + server.pki().resolve("admin.conf");
  }

  private String run(String... words) {
    return Command.run(List.of(words), Map.of(), home, "").output();
  }

  private static void awaitOutput(String text, Supplier<String> output) {
    Await.until(text, JoiningServer.LIMIT, output, () -> output.get().contains(text));
  }
}
