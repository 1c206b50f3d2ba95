package dev.keelson.raft.ratis.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.junit.jupiter.api.Test;

final class DurableVotesTest {
  private static final RequestVoteRequestProto VOTE = RequestVoteRequestProto.getDefaultInstance();
  private static final RequestVoteRequestProto PRE_VOTE = VOTE.toBuilder().setPreVote(true).build();

  private final List<String> order = new ArrayList<>();
  private final DurableVotes votes = new DurableVotes(() -> order.add("forced"));

  @Test
  void a_candidates_own_vote_is_on_disk_before_it_asks_for_others() throws IOException {
    votes.request(VOTE, voter(true));
    assertEquals(List.of("forced", "voted"), order);
  }

  @Test
  void a_vote_is_on_disk_before_the_candidate_gets_it() throws IOException {
    votes.respond(VOTE, voter(true));
    assertEquals(List.of("voted", "forced"), order);
  }

  @Test
  void a_vote_that_cannot_be_forced_does_not_leave() {
    var broken = new DurableVotes(() -> {
      throw new IOException("Input/output error");
    });
    assertThrows(IOException.class, () -> broken.request(VOTE, voter(true)));
    assertEquals(List.of(), order);
    assertThrows(IOException.class, () -> broken.respond(VOTE, voter(true)));
  }

  @Test
  void what_binds_nobody_does_not_wait_for_the_disk() throws IOException {
    votes.request(PRE_VOTE, voter(true));
    votes.respond(PRE_VOTE, voter(true));
    votes.respond(VOTE, voter(false));
    assertEquals(List.of("voted", "voted", "voted"), order);
  }

  private DurableVotes.Voter voter(boolean grants) {
    return _ -> {
      order.add("voted");
      return RequestVoteReplyProto.newBuilder().setServerReply(RaftRpcReplyProto.newBuilder().setSuccess(grants))
          .build();
    };
  }
}
