package dev.keelson.orchestrator.operations.join;

import static java.util.concurrent.TimeUnit.MINUTES;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.api.etcd.RunningMember;
import dev.keelson.api.etcd.config.Settings;
import dev.keelson.api.etcd.corruption.CorruptionCheck;
import dev.keelson.api.etcd.local.DamagedMember;
import dev.keelson.api.etcd.local.MemberReports;
import dev.keelson.api.etcd.member.DirectoryException;
import dev.keelson.base.UserError;
import dev.keelson.base.time.SystemTime;
import dev.keelson.orchestrator.status.Refusal;
import dev.keelson.orchestrator.storage.ReservedPort;
import dev.keelson.orchestrator.storage.local.LocalStore;
import dev.keelson.orchestrator.storage.local.StoreMembers;
import dev.keelson.serving.lifecycle.Closer;
import dev.keelson.store.model.DamagedData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Three real members, started with {@code --initial-cluster} and {@code --wal-dir}. The first gets damaged. */
final class ServerRepairTest {
  private static final String KEY = "/registry/kept";

  private final Closer closing = new Closer();
  private final List<String> urls = new ArrayList<>();
  private final List<RunningMember> members = new ArrayList<>();
  private final List<String> events = new CopyOnWriteArrayList<>();
  private final byte[] value = new byte[200_000];
  private long quotaBytes;

  @TempDir
  Path home;

  @BeforeEach
  void startCluster() throws Exception {
    for (int i = 0; i < 3; i++) {
      urls.add("http://127.0.0.1:" + closing.add(new ReservedPort()).number());
    }
    for (int i = 0; i < 3; i++) {
      members.add(start(i, true));
    }
    for (int i = 0; i < 3; i++) {
      members.get(i).ready().get(1, MINUTES);
      repair(i, true).serve(members.get(i), store(members.get(i)), (reason, _) -> events.add(reason));
    }
    new Random(1).nextBytes(value);
  }

  @AfterEach
  void stopCluster() {
    closing.close();
  }

  @Test
  void an_interrupted_repair_continues_and_replaces_the_member_once() throws Exception {
    assertTrue(store(members.getFirst()).create(KEY, value).isPresent());
    long old = damageLog();
    var draft = Files.createDirectories(home.resolve("m0/member/repair.json.new/obstacle"));
    assertThrows(IOException.class, () -> start(0, true), "the cluster's response is not recorded");
    assertEquals(old, damaged().identity().memberId());
    assertEquals(List.of(), damaged().copies());
    var learner = healthy().list().stream().filter(member -> member.learner()).findFirst().orElseThrow();
    Files.delete(draft);

    draft = Files.createDirectories(home.resolve("m0/member/identity.tmp/obstacle"));
    assertThrows(DirectoryException.class, () -> start(0, true));
    assertTrue(Files.exists(home.resolve("m0/member/store/live")), "the old identity is never without its data");
    Files.delete(draft);

    var successor = start(0, false); // the flag no longer matters
    successor.ready().get(1, MINUTES);
    assertEquals(learner.id(), successor.members().selfId());
    assertArrayEquals(value, store(successor).get(KEY).object().orElseThrow().value());
    assertEquals(List.of("DamagedMemberRemoved"), events);
    assertEquals(1, damaged().copies().size());
    var copy = damaged().copies().getFirst();
    assertTrue(Files.exists(copy.resolve("store/live")));
    assertTrue(Files.exists(home.resolve("log0").resolve(copy.getFileName()).resolve("ratis")));
  }

  @Test
  void damage_that_only_a_read_finds_is_repaired_at_the_restart() throws Exception {
    for (var key : List.of(KEY + "-a", KEY + "-b", KEY + "-c")) {
      assertTrue(store(members.getFirst()).create(key, value).isPresent());
      value[0]++;
    }
    members.getFirst().close();
    // In each copy of the second value, which no start reads.
    var table = find("m0", ".sst");
    var bytes = Files.readAllBytes(table);
    for (int i = 0; i < bytes.length - 16; i++) {
      if (bytes[i] == (byte) (value[0] - 2) && Arrays.equals(bytes, i + 1, i + 16, value, 1, 16)) {
        bytes[i + 1]++;
      }
    }
    Files.write(table, bytes);
    var limping = start(0, true);
    limping.ready().get(1, MINUTES);
    assertThrows(Refusal.class, () -> store(limping).get(KEY + "-b"));
    var exit = new CompletableFuture<String>();
    try (var _ = repair(0, true).watch(limping, exit::complete)) {
      assertTrue(exit.get(1, MINUTES).contains("the store is damaged"));
    }
    assertEquals(List.of(), events);
    limping.close();

    var successor = start(0, true);
    successor.ready().get(1, MINUTES);
    assertNotEquals(limping.members().selfId(), successor.members().selfId());
    assertTrue(store(successor).get(KEY + "-b").object().isPresent());
  }

  @Test
  void a_refused_repair_changes_nothing() throws Exception {
    var admission = new RepairAdmission(members.get(1), store(members.get(1)), 1, (_, _) -> { }, SystemTime.CLOCK);
    var own = members.get(1).members();
    assertTrue(admission.handle("replace/x").reason().contains("malformed"));
    assertTrue(admission.handle("replace/1/%x".formatted(own.selfId())).reason().contains("another cluster"));
    assertFalse(admission.handle("replace/%x/%x".formatted(own.clusterId(), own.selfId())).allows(), "it runs");

    long old = damageLog();
    assertRefused(false, "--auto-repair=false");
    for (int i = 1; i <= 3; i++) {
      Files.createDirectory(home.resolve("m0/member/replaced-20260101-00000" + i));
    }
    assertRefused(true, "3 earlier repairs");
    Files.delete(damaged().copies().getFirst());
    assertEquals(3, healthy().list().size());

    healthy().remove(old);
    assertRefused(true, "has been removed from the cluster");
    assertEquals(2, healthy().list().size());
    assertEquals(old, damaged().identity().memberId());
    assertEquals(2, damaged().copies().size());
  }

  @Test
  void a_full_disk_or_store_confirms_no_repair() throws Exception {
    var report = members.getFirst().reports().ownReport().put("leader", "1");
    assertTrue(MemberReports.isHealthy(report));
    assertFalse(MemberReports.isHealthy(report.put("steppedAside", true)));

    members.get(1).close();
    quotaBytes = 1;
    var full = start(1, true);
    full.ready().get(1, MINUTES);
    assertTrue(assertThrows(Refusal.class, () -> store(full).create(KEY, value)).isStoreFull());
    var answer = new RepairAdmission(full, store(full), 1, (_, _) -> { }, SystemTime.CLOCK)
        .handle("check/%x/%x".formatted(full.members().clusterId(), members.getFirst().members().selfId()));
    assertTrue(answer.reason().contains("has an alarm"), answer::toString);
  }

  @Test
  void a_store_that_was_deleted_after_the_damage_does_not_prevent_the_repair() throws Exception {
    long old = damageLog();
    assertRefused(false, "--auto-repair=false");
    Files.move(home.resolve("m0/member/store"), home.resolve("deleted"));
    var successor = start(0, true);
    successor.ready().get(1, MINUTES);
    assertNotEquals(old, successor.members().selfId());
  }

  @Test
  void wrong_keys_are_not_served_again_while_the_repair_is_refused() throws Exception {
    members.getFirst().close();
    var repair = repair(0, true);
    repair.recordFailure(new DamagedData(CorruptionCheck.INCONSISTENT));
    repair.watch(members.get(1), _ -> { }).close(); // must not erase what was found a moment earlier
    for (int i = 1; i <= 3; i++) {
      Files.createDirectory(home.resolve("m0/member/replaced-20260101-00000" + i));
    }

    var message = String.valueOf(assertThrows(UserError.class, () -> start(0, true)).getMessage());
    assertTrue(message.matches("found data inconsistency.*3 earlier repairs.*set --auto-repair=false"), message);
    start(0, false).ready().get(1, MINUTES);
  }

  private void assertRefused(boolean enabled, String reason) {
    var message = String.valueOf(assertThrows(UserError.class, () -> start(0, enabled)).getMessage());
    assertTrue(message.contains("raft-meta is empty") && message.contains(reason), message);
  }

  private long damageLog() throws IOException {
    members.getFirst().close();
    Files.write(find("log0", "raft-meta"), new byte[0]);
    return members.getFirst().members().selfId();
  }

  /** The largest such file. */
  private Path find(String directory, String suffix) throws IOException {
    try (var files = Files.walk(home.resolve(directory))) {
      return files.filter(file -> file.toString().endsWith(suffix))
          .max(Comparator.comparingLong(file -> file.toFile().length())).orElseThrow();
    }
  }

  private RunningMember start(int index, boolean enabled) throws Exception {
    var repair = repair(index, enabled);
    var settings = settings(index);
    return closing.add(repair.start(() -> RunningMember.start(settings, (_, cause) -> repair.recordFailure(cause))));
  }

  private ServerRepair repair(int index, boolean enabled) throws Exception {
    return new ServerRepair(settings(index), enabled, SystemTime.CLOCK);
  }

  private Settings settings(int index) throws Exception {
    var flags = List.of("--name=m" + index, "--data-dir=" + home.resolve("m" + index),
        "--wal-dir=" + home.resolve("log" + index), "--listen-client-urls=http://127.0.0.1:0",
        "--advertise-client-urls=http://127.0.0.1:2379", "--listen-peer-urls=" + urls.get(index),
        "--initial-advertise-peer-urls=" + urls.get(index), "--quota-backend-bytes=" + quotaBytes,
        "--initial-cluster=m0=" + urls.get(0) + ",m1=" + urls.get(1) + ",m2=" + urls.get(2));
    return ((Settings.Request.Start) Settings.read(flags, Map.of())).settings();
  }

  private DamagedMember damaged() {
    return new DamagedMember(home.resolve("m0"), home.resolve("log0").toString());
  }

  private StoreMembers healthy() {
    return new StoreMembers(members.get(1).members());
  }

  private static LocalStore store(RunningMember member) {
    return new LocalStore(member.kv(), SystemTime.CLOCK);
  }
}
