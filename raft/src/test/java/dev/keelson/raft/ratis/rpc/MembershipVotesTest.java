package dev.keelson.raft.ratis.rpc;

import static dev.keelson.raft.ratis.rpc.LoneServer.GROUP;
import static dev.keelson.raft.ratis.rpc.LoneServer.requestFrom;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.MetadataProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Raft's rules for votes hold on a member that is not in its own configuration. */
final class MembershipVotesTest {
  private static final long ONE = 0xa2;
  private static final long OTHER = 0xa3;
  private static final TermIndex LAST = TermIndex.valueOf(2, 1);

  @TempDir
  private Path directory;

  @Test
  void a_member_votes_once_in_a_term_even_after_a_restart() throws IOException {
    try (RaftServer server = LoneServer.start(directory)) {
      fillLog(server);
      assertTrue(votes(server, ONE, 3, LAST, false));
      assertTrue(votes(server, ONE, 3, LAST, false));
      assertFalse(votes(server, OTHER, 3, LAST, false));
    }
    try (RaftServer server = LoneServer.start(directory)) {
      assertFalse(votes(server, OTHER, 3, LAST, false));
      assertTrue(votes(server, OTHER, 4, LAST, false));
      assertFalse(votes(server, OTHER, 3, LAST, false));
    }
  }

  @Test
  void a_candidate_needs_a_log_that_is_as_up_to_date() throws IOException {
    try (RaftServer server = LoneServer.start(directory)) {
      fillLog(server);
      assertFalse(votes(server, ONE, 3, TermIndex.valueOf(2, 0), false));
      assertFalse(votes(server, ONE, 3, TermIndex.valueOf(1, 9), false));
      assertTrue(votes(server, ONE, 4, TermIndex.valueOf(3, 0), false));
    }
  }

  @Test
  void a_pre_vote_changes_neither_term_nor_vote() throws IOException {
    try (RaftServer server = LoneServer.start(directory)) {
      fillLog(server);
      assertTrue(votes(server, ONE, 3, LAST, true));
      assertEquals(LAST.getTerm(), server.getDivision(GROUP).getInfo().getCurrentTerm());
      assertTrue(votes(server, OTHER, 3, LAST, false));
    }
  }

  @Test
  void a_member_without_data_does_not_vote() throws IOException {
    try (RaftServer server = LoneServer.start(directory)) {
      assertFalse(votes(server, ONE, 3, LAST, false));
    }
  }

  private static void fillLog(RaftServer server) throws IOException {
    var request = AppendEntriesRequestProto.newBuilder()
        .setServerRequest(requestFrom(ONE)).setLeaderTerm(LAST.getTerm()).setLeaderCommit(-1).setInitializing(true);
    for (long index = 0; index <= LAST.getIndex(); index++) {
      request.addEntries(LogEntryProto.newBuilder()
          .setTerm(LAST.getTerm()).setIndex(index).setMetadataEntry(MetadataProto.newBuilder().setCommitIndex(-1)));
    }
    server.appendEntries(request.build());
  }

  private static boolean votes(RaftServer server, long candidate, long term, TermIndex last, boolean preVote)
      throws IOException {
    var request = RequestVoteRequestProto.newBuilder().setServerRequest(requestFrom(candidate))
        .setCandidateTerm(term).setCandidateLastEntry(last.toProto()).setPreVote(preVote);
    try {
      return MembershipVotes.respond(server, request.build()).getServerReply().getSuccess();
    } catch (ServerNotReadyException _) {
      return false; // This is how Ratis refuses on such a member.
    }
  }
}
