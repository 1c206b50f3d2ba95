package dev.keelson.api.etcd;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.api.etcd.config.Settings;
import dev.keelson.serving.lifecycle.Closer;
import dev.keelson.store.model.DamagedData;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.RocksDB;
import org.rocksdb.RocksDBException;

/** Two members run, and check often. The third is stopped, and one of its values is wrong. */
@Timeout(180)
final class CorruptionTest {
  private static final String OFTEN = "--corrupt-check-time=200ms";
  private static final String PUT = "{'key':'aw==','value':'cmlnaHQ='}";

  private final Closer parts = new Closer();
  private final CompletableFuture<Throwable> fault = new CompletableFuture<>();
  private ThreeMembers members;
  private JsonMember healthy;
  private String wrongId;

  @TempDir Path home;

  @BeforeEach
  void tamperWithTheThird() throws Exception {
    members = ThreeMembers.onFreePorts(home, "127.0.50");
    healthy = start(members.settings(0, OFTEN));
    var second = start(members.settings(1, OFTEN));
    healthy.running().ready().get();
    second.running().ready().get();
    try (var third = start(members.settings(2, OFTEN))) {
      third.running().ready().get();
      third.expect("", "kv/put", PUT, "'revision':'2'");
      second.expect("", "kv/range", "{'key':'aw=='}", "cmlnaHQ=");
      healthy.expect("", "kv/range", "{'key':'aw=='}", "cmlnaHQ=");
      wrongId = Long.toUnsignedString(third.running().members().selfId());
    }
    tamper(home.resolve("m2/member/store"));
  }

  @AfterEach
  void stop() {
    parts.close();
  }

  @Test
  void the_periodic_check_raises_the_alarm_for_that_member_only() throws Exception {
    start(members.settings(2, OFTEN));

    assertEquals(List.of(wrongId), awaitAlarms());
    healthy.expect("", "kv/put", PUT, "etcdserver: corrupt cluster");
    assertFalse(fault.isDone());
  }

  @Test
  void the_check_after_a_compaction_raises_the_alarm() throws Exception {
    var wrong = start(members.settings(2, "--compact-hash-check-enabled", "--compact-hash-check-time=200ms"));
    wrong.running().ready().get();
    healthy.expect("", "kv/compaction", "{'revision':2}", "'revision':'2'");

    assertEquals(List.of(wrongId), awaitAlarms());
  }

  @Test
  void the_initial_check_keeps_it_from_starting() throws Exception {
    var refused = assertThrows(DamagedData.class, () -> start(members.settings(2, "--initial-corrupt-check")));

    assertTrue(refused.toString().contains("found data inconsistency with peers"), refused::toString);
    healthy.expect("", "kv/put", PUT, "'revision':'3'");
  }

  @Test
  void a_server_that_can_repair_itself_stops_and_the_others_go_on() throws Exception {
    start(members.settings(2).forServer(true));

    assertInstanceOf(DamagedData.class, fault.get());
    healthy.expect("", "kv/put", PUT, "'revision':'3'");
  }

  /** The ids of the members that have the alarm. Each request waits for a majority, which paces the loop. */
  private List<String> awaitAlarms() throws Exception {
    var alarms = "";
    while (!alarms.contains("CORRUPT")) {
      alarms = healthy.ask("", "maintenance/alarm", "{}");
    }
    return Pattern.compile("(?<='memberID':')\\d+").matcher(alarms).results().map(MatchResult::group).toList();
  }

  private JsonMember start(Settings settings) throws Exception {
    return parts.add(
        new JsonMember(RunningMember.start(settings, (_, cause) -> fault.complete(cause)), HttpClient.newHttpClient()));
  }

  /** Changes a value in a stopped member's store, with valid checksums, as a fault in memory or software would. */
  private static void tamper(Path store) throws IOException, RocksDBException {
    var state = store.resolve(Files.readString(store.resolve("live")).strip());
    try (var database = RocksDB.open(state.toString()); var rows = database.newIterator()) {
      int changed = 0;
      for (rows.seekToFirst(); rows.isValid(); rows.next()) {
        var value = new String(rows.value(), ISO_8859_1);
        if (value.contains("right")) {
          database.put(rows.key(), value.replace("right", "wrong").getBytes(ISO_8859_1));
          changed++;
        }
      }
      assertNotEquals(0, changed);
      database.compactRange();
    }
  }
}
