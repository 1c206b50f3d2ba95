package dev.keelson.raft.ratis;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.keelson.raft.ratis.rpc.MemberIds;
import dev.keelson.raft.ratis.rpc.OverlappingAppends;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.apache.ratis.proto.RaftProtos.AppendEntriesReplyProto.AppendResult;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.RaftLog;
import org.apache.ratis.util.ProtoUtils;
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
      RaftLog log = division(followers.getFirst()).getRaftLog();
      long first = log.getNextIndex();
      assertEquals(List.of(), reportedEarly(log, first));
      log.truncate(first).join();
      assertEquals(List.of(), reportedEarly(log, first));
    }
  }

  @Test
  void a_configuration_among_entries_that_replace_others_takes_effect(@TempDir Path directory) throws Exception {
    try (TestCluster cluster = TestCluster.steady(3, directory)) {
      TestCluster.Running old = cluster.leader();
      cluster.putOnAll(old, "k", "v");
      cluster.network.cut(old.id());
      RaftLog log = division(old).getRaftLog();
      long lost = log.getNextIndex();
      var _ = old.replica().propose(TestCluster.putCommand("lost", "v"), TestCluster.PATIENCE);
      Await.until("the entry is on its disk", () -> log.getFlushIndex() >= lost);
      cluster.stop(old.id());
      long added = cluster.addLearner();
      cluster.promote(added);
      Await.until("the new member votes", () -> cluster.all().stream().map(member -> member.replica().configuration())
          .allMatch(known -> known.settled() && known.voters().contains(added)));
      TestCluster.put(cluster.leader(), "after", "v");
      cluster.network.heal();
      RatisReplica returned = cluster.start(old.id()).replica();
      cluster.awaitSame(2);
      assertEquals(cluster.leader().replica().configuration(), returned.configuration());
    }
  }

  @Test
  void a_configuration_outlasts_the_repetition_of_an_earlier_entry(@TempDir Path directory) throws Exception {
    try (TestCluster cluster = TestCluster.calm(3, directory)) {
      TestCluster.Running leader = cluster.leader();
      cluster.putOnAll(leader, "k", "v");
      TestCluster.Running follower = cluster.follower();
      cluster.network.cut(follower.id());
      RaftServer.Division self = division(follower);
      TermIndex last = self.getRaftLog().getLastEntryTermIndex();
      var command = AppendEntriesRequestProto.newBuilder().setLeaderTerm(last.getTerm()).setPreviousLog(last.toProto())
          .setServerRequest(RaftRpcRequestProto.newBuilder().setRequestorId(MemberIds.of(leader.id()).toByteString())
              .setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(self.getMemberId().getGroupId())))
          .addEntries(self.getRaftLog().get(last.getIndex()).toBuilder().setIndex(last.getIndex() + 1)).build();
      var configuration = self.getRaftLog().get(0).toBuilder().setTerm(last.getTerm()).setIndex(last.getIndex() + 2);
      OverlappingAppends.append(self, command.toBuilder().addEntries(configuration).build()).join();
      assertEquals(AppendResult.SUCCESS, OverlappingAppends.append(self, command).join().getResult());
      assertEquals(configuration.getIndex(), self.getRaftConf().getLogEntryIndex());
      cluster.stop(follower.id());
    }
  }

  private static RaftServer.Division division(TestCluster.Running member) throws ReflectiveOperationException {
    return (RaftServer.Division) field(field(field(member.replica(), "parts"), "node"), "division");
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
