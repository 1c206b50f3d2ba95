package dev.keelson.raft.ratis.rpc;

import java.io.IOException;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;

/**
 * Syncs a vote to disk before it is sent. Ratis renames a new file over the old one and does not force the directory,
 * so after a power cut a member could vote a second time in one term. Thread-safe.
 */
record DurableVotes(Directory directory) {
  /** The directory of the vote file. */
  @FunctionalInterface
  interface Directory {
    void force() throws IOException;
  }

  /** Another member, or this one's Ratis. */
  @FunctionalInterface
  interface Voter {
    RequestVoteReplyProto requestVote(RequestVoteRequestProto request) throws IOException;
  }

  /** Requests another member's vote, after syncing the candidate's vote for itself. */
  RequestVoteReplyProto request(RequestVoteRequestProto request, Voter other) throws IOException {
    if (!request.getPreVote()) {
      directory.force();
    }
    return other.requestVote(request);
  }

  /** Answers a candidate. */
  RequestVoteReplyProto respond(RequestVoteRequestProto request, Voter self) throws IOException {
    RequestVoteReplyProto reply = self.requestVote(request);
    if (!request.getPreVote() && reply.getServerReply().getSuccess()) {
      directory.force();
    }
    return reply;
  }
}
