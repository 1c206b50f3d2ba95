package dev.keelson.raft.ratis.rpc;

import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.RaftRpcReplyProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.statemachine.SnapshotInfo;

/** Builds the votes that are granted without Ratis. The caller holds the division's lock. */
final class VoteReplies {
  private VoteReplies() {}

  /**
   * Returns this member's last entry, if the candidate's log is at least as up to date. Returns empty for a member
   * without data. Its vote is never needed: a member catches up before it gets one.
   */
  static Optional<TermIndex> lastEntryIfCovered(RaftServer.Division self, RequestVoteRequestProto request) {
    return Optional.ofNullable(self.getRaftLog().getLastEntryTermIndex())
        .or(() -> Optional.ofNullable(self.getStateMachine().getLatestSnapshot()).map(SnapshotInfo::getTermIndex))
        .filter(last -> TermIndex.valueOf(request.getCandidateLastEntry()).compareTo(last) >= 0);
  }

  static RequestVoteReplyProto granted(RaftServer.Division self, RequestVoteRequestProto request, TermIndex last) {
    RaftRpcRequestProto head = request.getServerRequest();
    return RequestVoteReplyProto.newBuilder()
        .setServerReply(RaftRpcReplyProto.newBuilder()
            .setRequestorId(head.getRequestorId())
            .setReplyId(self.getId().toByteString())
            .setRaftGroupId(head.getRaftGroupId())
            .setCallId(head.getCallId())
            .setSuccess(true))
        .setTerm(self.getInfo().getCurrentTerm())
        .setLastEntry(last.toProto())
        .build();
  }
}
