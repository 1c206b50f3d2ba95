package dev.keelson.raft.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.keelson.raft.disk.ConfigurationFile;
import dev.keelson.raft.disk.LogFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The disk takes a change of members into the log, but not into the file that outlives the log. */
final class UnsavedConfigurationTest {
  @TempDir
  private Path directory;

  @Test
  void the_member_stops_and_saves_the_configuration_after_its_restart() throws Exception {
    try (TestCluster cluster = TestCluster.steady(3, directory)) {
      cluster.putOnAll(cluster.leader(), "before", "1");
      long id = cluster.follower().id();
      Path log = RatisNode.storage(cluster.settings(id));
      Path obstacle = Files.createDirectories(log.resolve("raft-meta.conf.tmp").resolve("obstacle"));

      cluster.addLearner();
      Await.until("the member reports the failure", () -> !cluster.faults.isEmpty());
      cluster.stop(id);
      assertEquals("the Raft log has stopped", cluster.faults.remove().getMessage());

      Files.delete(obstacle);
      Files.delete(obstacle.getParent());
      Files.write(log.resolve("raft-meta.conf"), new byte[0]); // as Ratis leaves it on a full disk
      Files.write(log.resolve("raft-meta.bootstrap"), new byte[0]);
      cluster.start(id);
      cluster.putOnAll(cluster.leader(), "after", "1");
      Await.until("the file has the learner", () -> saved(log).getConfigurationEntry().getListenersCount() == 1);
    }
  }

  @Test
  void a_new_member_stops_if_it_cannot_save_the_offered_configuration() throws Exception {
    try (TestCluster cluster = TestCluster.steady(1, directory)) {
      cluster.putOnAll(cluster.leader(), "before", "1");
      long learner = cluster.addLearner(settings -> {
        Path log = RatisNode.storage(settings);
        Files.createDirectories(log.resolve("raft-meta.conf.tmp").resolve("obstacle"));
        LogFiles.writeVote(log.resolve(LogFiles.VOTE), 0, "");
      });
      Await.until("the member reports the failure", () -> !cluster.faults.isEmpty());
      cluster.stop(learner);
      assertEquals("the log cannot be written", cluster.faults.remove().getMessage());
      cluster.faults.clear(); // the leader may have repeated its offer
    }
  }

  @Test
  void a_file_that_lacks_any_part_of_its_end_is_removed_before_the_start() throws Exception {
    LogEntryProto whole;
    try (TestCluster cluster = TestCluster.calm(1, directory)) {
      cluster.putOnAll(cluster.leader(), "k", "v");
      whole = saved(RatisNode.storage(cluster.settings(cluster.leader().id())));
    }
    var file = new ConfigurationFile(directory);
    Path path = directory.resolve("raft-meta.conf");
    for (int length = 0; length < whole.getSerializedSize(); length++) {
      Files.write(path, Arrays.copyOf(whole.toByteArray(), length));
      assertFalse(file.read().isPresent(), length + " bytes");
      file.removeObstacles();
      assertFalse(Files.exists(path), length + " bytes");
    }
    file.write(whole);
    file.removeObstacles();
    assertEquals(Optional.of(whole), file.read());
  }

  private static LogEntryProto saved(Path log) throws IOException {
    return new ConfigurationFile(log).read().orElseThrow();
  }
}
