package dev.keelson.raft.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.raftlog.RaftLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TruncationTest {
  private static final int ENTRIES = 300;

  @Test
  void entries_that_replace_others_are_not_reported_as_written_before_their_fsync(@TempDir Path directory)
      throws Exception {
    try (TestCluster cluster = TestCluster.calm(3, directory)) {
      TestCluster.Running leader = cluster.leader();
      cluster.putOnAll(leader, "k", "v");
      var followers = cluster.all().stream().filter(member -> member.id() != leader.id()).toList();
      cluster.stop(followers.getLast().id());
      cluster.stop(leader.id()); // last, so that there is no election, and only this test writes the log
      TestCluster.Running follower = followers.getFirst();
      RaftLog log = ((RaftServer.Division) field(field(field(follower.replica(), "parts"), "node"), "division"))
          .getRaftLog();
      long first = log.getNextIndex();
      assertEquals(List.of(), reportedEarly(log, first));
      log.truncate(first).join();
      assertEquals(List.of(), reportedEarly(log, first));
    }
  }

  /** Appends entries faster than the disk takes them. */
  private static List<Long> reportedEarly(RaftLog log, long first) {
    var entry = LogEntryProto.newBuilder().setTerm(log.getLastEntryTermIndex().getTerm())
        .setStateMachineLogEntry(StateMachineLogEntryProto.getDefaultInstance());
    var early = LongStream.range(first, first + ENTRIES)
        .mapToObj(index -> log.appendEntry(entry.setIndex(index).build())
            .thenApply(_ -> log.getFlushIndex() < index ? List.of(index) : List.<Long>of()))
        .toList();
    return early.stream().map(CompletableFuture::join).flatMap(List::stream).toList();
  }

  private static Object field(Object owner, String name) throws ReflectiveOperationException {
    var field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field.get(owner);
  }
}
