package dev.keelson.raft.ratis;

import static dev.keelson.raft.ratis.TestCluster.put;
import static dev.keelson.raft.ratis.TestCluster.putCommand;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.raft.disk.AppliedMark;
import dev.keelson.store.command.Command;
import dev.keelson.store.command.LogPosition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * All members stop, and one starts without the others. The state of these members is never flushed, as after a kill, so
 * everything must come from the log.
 */
final class RestartAloneTest {
  private static final List<Command> ACKNOWLEDGED = List.of(putCommand("a", "1"), putCommand("b", "2"));

  @TempDir
  Path directory;

  @Test
  void leader_and_followers_have_all_that_they_applied_before_a_kill() throws Exception {
    try (TestCluster cluster = written(3)) {
      for (long id : stopAll(cluster)) {
        forgetCleanStop(id);
        assertEquals(ACKNOWLEDGED, replayOffline(id).commands());
        TestCluster.Running alone = cluster.start(id);
        assertEquals(ACKNOWLEDGED, alone.applier().commands());
        assertTrue(alone.replica().isRecovered());
        cluster.stop(id);
      }
    }
  }

  @Test
  void after_a_power_cut_a_member_is_not_recovered_until_it_has_a_leader() throws Exception {
    try (TestCluster cluster = written(3)) {
      List<Long> ids = stopAll(cluster);
      long id = ids.getFirst();
      Files.write(mark(id), new byte[32]);
      String refused = String.valueOf(assertThrows(IOException.class, () -> replayOffline(id)).getMessage());
      assertTrue(refused.contains("--force-new-cluster"), refused);
      assertFalse(cluster.start(id).replica().isRecovered());
      cluster.stop(id);
      TestCluster.Running again = cluster.start(id);
      assertFalse(again.replica().isRecovered(), "a clean stop in between changes nothing");
      cluster.start(ids.getLast());
      Await.until("the member has recovered", () -> again.replica().isRecovered());
      assertEquals(ACKNOWLEDGED, again.applier().commands());
    }
  }

  @Test
  void the_only_voter_needs_nobody_after_a_power_cut() throws Exception {
    try (TestCluster cluster = written(1)) {
      long id = stopAll(cluster).getFirst();
      Files.delete(mark(id));
      assertEquals(ACKNOWLEDGED, replayOffline(id).commands());
      TestCluster.Running again = cluster.start(id);
      assertTrue(again.replica().isRecovered());
      assertEquals(ACKNOWLEDGED, again.applier().commands());
    }
  }

  /** That configuration has the index 0, like the default instance that stands for none. */
  @Test
  void the_only_voter_is_recognized_after_its_first_configuration_was_purged_from_the_log() throws Exception {
    try (TestCluster cluster = written(1)) {
      long id = stopAll(cluster).getFirst();
      assertTrue(SoleVoter.isSole(log(id).files().directory(), LogEntryProto.getDefaultInstance(), id));
    }
  }

  @Test
  void an_entry_that_was_never_committed_is_not_applied() throws Exception {
    try (TestCluster cluster = written(3)) {
      TestCluster.Running leader = cluster.leader();
      long id = leader.id();
      cluster.network.cut(id);
      var _ = leader.replica().propose(putCommand("c", "never committed"), Duration.ofMinutes(1));
      Await.until("the entry is in the log", () -> lastIndex(id) > leader.applier().applied().index());
      stopAll(cluster);

      TestCluster.Running stopped = cluster.start(id);
      assertEquals(ACKNOWLEDGED, stopped.applier().commands());
      assertTrue(stopped.replica().isRecovered(), "after a clean stop it is known that the entry was not applied");
      cluster.stop(id);

      forgetCleanStop(id);
      TestCluster.Running killed = cluster.start(id);
      assertEquals(ACKNOWLEDGED, killed.applier().commands());
      assertFalse(killed.replica().isRecovered());
    }
  }

  @Test
  void a_member_that_never_flushed_its_state_does_not_start_with_a_new_log() throws Exception {
    try (TestCluster cluster = written(1)) {
      long id = stopAll(cluster).getFirst();
      Files.move(home(id).resolve("log"), directory.resolve("unmounted"));
      String refused = String.valueOf(assertThrows(IOException.class, () -> cluster.start(id)).getMessage());
      assertTrue(refused.contains("--wal-dir"), refused);
    }
  }

  private TestCluster written(int size) throws Exception {
    TestCluster cluster = TestCluster.steady(size, directory);
    put(cluster.leader(), "a", "1");
    put(cluster.leader(), "b", "2");
    cluster.awaitSame(2);
    return cluster;
  }

  private static List<Long> stopAll(TestCluster cluster) {
    var ids = new ArrayList<Long>();
    for (TestCluster.Running member : cluster.all()) {
      cluster.stop(member.id());
      ids.add(member.id());
    }
    return ids;
  }

  /** Leaves the mark as a kill does. */
  private void forgetCleanStop(long id) throws IOException {
    var _ = AppliedMark.open(mark(id), AppliedMark.read(mark(id)).applied());
  }

  private RecordingApplier replayOffline(long id) throws IOException {
    var state = new RecordingApplier(directory.resolve("offline"), () -> { });
    log(id).replay(state, id, AppliedMark.read(mark(id)));
    return state;
  }

  /** Reads a copy, since the member runs. */
  private long lastIndex(long id) throws IOException {
    var copy = new OfflineLog(Files.createTempDirectory(directory, "copy"), 0xc1).files();
    try (var open = log(id).openForCopy()) {
      open.writeTo(copy, LogPosition.START, LogPosition.START);
    }
    return copy.recover(LogPosition.START).next() - 1;
  }

  private OfflineLog log(long id) {
    return new OfflineLog(home(id).resolve("log"), 0xc1);
  }

  private Path mark(long id) {
    return home(id).resolve("applied");
  }

  private Path home(long id) {
    return directory.resolve(Long.toHexString(id));
  }
}
