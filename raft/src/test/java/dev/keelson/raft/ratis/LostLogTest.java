package dev.keelson.raft.ratis;

import static dev.keelson.raft.ratis.TestCluster.put;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.raft.ReplicaSettings;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The log has a disk of its own, and that is not there at a start. */
final class LostLogTest {
  private static final int SNAPSHOT_ENTRIES = 20;

  @TempDir
  Path directory;

  @Test
  void a_member_does_not_go_on_without_what_only_its_log_has() throws Exception {
    try (TestCluster cluster = TestCluster.calm(1, directory, SNAPSHOT_ENTRIES)) {
      long id = cluster.leader().id();
      int written = write(cluster);
      cluster.stop(id);
      Path log = log(id);
      Path unmounted = Files.move(log, directory.resolve("unmounted"));
      String refused = String.valueOf(assertThrows(IOException.class, () -> cluster.start(id)).getMessage());
      assertTrue(refused.contains("there is no log in " + log) && refused.contains("--wal-dir"), refused);
      assertTrue(Files.notExists(log), "the directory stays as it was");
      Files.move(unmounted, log);
      cluster.start(id);
      cluster.leader();
      cluster.awaitSame(written);
    }
  }

  @Test
  void a_member_that_is_told_to_start_alone_goes_on_from_its_state_once_the_loss_is_accepted() throws Exception {
    try (TestCluster cluster = TestCluster.calm(1, directory, SNAPSHOT_ENTRIES)) {
      long id = cluster.leader().id();
      write(cluster);
      cluster.stop(id);
      Files.move(log(id), directory.resolve("lost"));
      Path mark = log(id).resolveSibling("applied");
      String refused = String.valueOf(
          assertThrows(IOException.class, () -> cluster.start(id, ReplicaSettings.Start.ALONE)).getMessage());
      assertTrue(refused.contains("--wal-dir") && refused.endsWith("remove " + mark), refused);
      Files.delete(mark);
      TestCluster.Running alone = cluster.start(id, ReplicaSettings.Start.ALONE);
      int kept = alone.applier().commands().size();
      assertTrue(kept > 0, "something had been brought to disk");
      put(alone, "k", "and on");
      cluster.stop(id);
      assertEquals(kept + 1, restarted(cluster, id));
    }
  }

  private static int restarted(TestCluster cluster, long id) throws Exception {
    TestCluster.Running again = cluster.start(id);
    cluster.leader();
    return again.applier().commands().size();
  }

  /** Until the state is on disk, and one more. */
  private static int write(TestCluster cluster) throws Exception {
    TestCluster.Running member = cluster.leader();
    Await.until("the state is on disk", () -> {
      put(member, "k", "v");
      return member.replica().stats().snapshots() > 0;
    });
    put(member, "k", "last");
    return member.applier().commands().size();
  }

  private Path log(long id) {
    return directory.resolve(Long.toHexString(id)).resolve("log");
  }
}
