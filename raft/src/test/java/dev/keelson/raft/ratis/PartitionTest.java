package dev.keelson.raft.ratis;

import static dev.keelson.raft.ratis.TestCluster.PATIENCE;
import static dev.keelson.raft.ratis.TestCluster.put;
import static dev.keelson.raft.ratis.TestCluster.putCommand;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.raft.ReplicationException;
import dev.keelson.store.command.Command;
import dev.keelson.store.command.Reply;
import dev.keelson.store.model.Bytes;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member that is cut off may be slow, but never wrong. */
final class PartitionTest {
  private static final Duration SHORT = Duration.ofSeconds(2);

  @TempDir
  Path directory;

  /** Ratis 3.3.0's own linearizable read fails this: the isolated leader goes on answering. */
  @Test
  void an_isolated_leader_confirms_no_read() throws Exception {
    try (TestCluster cluster = TestCluster.hasty(3, directory)) {
      TestCluster.Running old = cluster.leader();
      cluster.putOnAll(old, "k", "before");
      cluster.network.cut(old.id());
      List<CompletableFuture<Void>> reads = new ArrayList<>();
      TestCluster.Running other = others(cluster, old).getFirst();
      CompletableFuture<Reply> write = other.replica().propose(putCommand("k", "after"), PATIENCE);
      Await.until("the others have written", () -> {
        reads.add(old.replica().readBarrier(SHORT)); // all the time, while one leader goes and another comes
        return write.isDone();
      });
      write.get();
      reads.add(old.replica().readBarrier(SHORT));
      for (CompletableFuture<Void> read : reads) {
        ExecutionException refused = assertThrows(ExecutionException.class, read::get);
        assertTrue(refused.getCause() instanceof ReplicationException, String.valueOf(refused.getCause()));
      }
      assertEquals(Optional.of(Bytes.utf8("before")), old.applier().value(Bytes.utf8("k")));
      cluster.network.heal();
      old.replica().readBarrier(PATIENCE).get();
      assertEquals(Optional.of(Bytes.utf8("after")), old.applier().value(Bytes.utf8("k")));
    }
  }

  @Test
  void an_isolated_leader_acknowledges_no_write_and_all_agree_after_healing() throws Exception {
    try (TestCluster cluster = TestCluster.hasty(3, directory)) {
      TestCluster.Running old = cluster.leader();
      cluster.putOnAll(old, "k", "before");
      cluster.network.cut(old.id());
      CompletableFuture<Reply> lost = old.replica().propose(putCommand("k", "lost"), Duration.ofMillis(1_500));
      TestCluster.Running other = others(cluster, old).getFirst();
      other.replica().propose(putCommand("k", "after"), PATIENCE).get();
      assertThrows(ExecutionException.class, lost::get);
      assertFalse(other.applier().commands().contains(putCommand("k", "lost")));
      cluster.network.heal();
      put(old, "k", "healed");
      cluster.awaitSame(3);
      assertEquals(
          List.of(putCommand("k", "before"), putCommand("k", "after"), putCommand("k", "healed")),
          old.applier().commands());
    }
  }

  @Test
  void a_write_that_the_old_leader_could_not_commit_is_applied_once_under_the_new_one() throws Exception {
    try (TestCluster cluster = TestCluster.hasty(3, directory)) {
      TestCluster.Running old = cluster.leader();
      cluster.putOnAll(old, "k", "before");
      cluster.network.cut(old.id());
      CompletableFuture<Reply> patient = old.replica().propose(putCommand("k", "patient"), PATIENCE);
      others(cluster, old).getFirst().replica().propose(putCommand("k", "after"), PATIENCE).get();
      cluster.network.heal();
      patient.get();
      cluster.awaitSame(3);
      List<Command> commands = cluster.leader().applier().commands();
      assertEquals(List.of(putCommand("k", "before"), putCommand("k", "after"), putCommand("k", "patient")), commands);
    }
  }

  @Test
  void a_question_is_answered_by_a_proven_leader_only() throws Exception {
    try (TestCluster cluster = TestCluster.hasty(3, directory)) {
      TestCluster.Running old = cluster.leader();
      cluster.network.cut(old.id());
      CompletableFuture<byte[]> question = old.replica().queryLeader(new byte[] {'?'}, Duration.ofMillis(1_500));
      assertThrows(ExecutionException.class, question::get);
    }
  }

  private static List<TestCluster.Running> others(TestCluster cluster, TestCluster.Running one) {
    return cluster.all().stream().filter(member -> member.id() != one.id()).toList();
  }
}
