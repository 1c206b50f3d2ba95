package dev.keelson.raft.ratis.rpc;

import static dev.keelson.raft.ratis.rpc.LoneServer.GROUP;
import static dev.keelson.raft.ratis.rpc.LoneServer.requestFrom;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.MetadataProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Member 1 follows member 2, and has just received entry 0 of term 2 from it. */
final class EarlyPreVotesTest {
  private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(1);

  @TempDir
  private Path directory;

  @ParameterizedTest(name = "{0}")
  @CsvSource({
      "the leader has disconnected, 2, 3, 2, true, true",
      "another member has disconnected, 3, 3, 2, true, false",
      "the candidate's log is older, 2, 3, 1, true, false",
      "the candidate is no voter, 2, 4, 2, true, false",
      "a real vote, 2, 3, 2, false, false"})
  void only_a_follower_without_its_leader_supports_a_fit_candidate(String name, long disconnected, long candidate,
      long lastTerm, boolean preVote, boolean granted) throws IOException {
    var nanos = new AtomicLong();
    var votes = new EarlyPreVotes(id -> id == disconnected, nanos::get, ELECTION_TIMEOUT);
    var request = RequestVoteRequestProto.newBuilder().setServerRequest(requestFrom(candidate)).setCandidateTerm(2)
        .setCandidateLastEntry(TermIndex.valueOf(lastTerm, 0).toProto()).setPreVote(preVote).build();
    try (RaftServer server = follower()) {
      assertEquals(granted, votes.grant(server.getDivision(GROUP), request).isPresent(), name);
    }
    assertEquals(granted, votes.supportsCandidate(2));
    assertFalse(votes.supportsCandidate(3), "the election is over");
    nanos.addAndGet(ELECTION_TIMEOUT.toNanos() / 2);
    assertFalse(votes.supportsCandidate(2), "the candidate has had its time");
  }

  private RaftServer follower() throws IOException {
    RaftServer server = LoneServer.start(directory, 1, 2, 3);
    server.appendEntries(AppendEntriesRequestProto.newBuilder().setServerRequest(requestFrom(2)).setLeaderTerm(2)
        .setLeaderCommit(-1).addEntries(LogEntryProto.newBuilder().setTerm(2).setIndex(0)
            .setMetadataEntry(MetadataProto.newBuilder().setCommitIndex(-1))).build());
    return server;
  }
}
