package dev.keelson.raft.ratis.rpc;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.MetadataProto;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.proto.RaftProtos.RequestVoteRequestProto;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.exceptions.ServerNotReadyException;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.ServerFactory;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.ProtoUtils;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Raft's rules for votes hold on a member that is not in its own configuration. */
final class MembershipVotesTest {
  private static final RaftGroupId GROUP = RaftGroupId.randomId();
  private static final long SELF = 0xa1;
  private static final long ONE = 0xa2;
  private static final long OTHER = 0xa3;
  private static final TermIndex LAST = TermIndex.valueOf(2, 1);

  @TempDir
  private Path directory;

  @Test
  void a_member_votes_once_in_a_term_even_after_a_restart() throws IOException {
    try (RaftServer server = start()) {
      fillLog(server);
      assertTrue(votes(server, ONE, 3, LAST, false));
      assertTrue(votes(server, ONE, 3, LAST, false));
      assertFalse(votes(server, OTHER, 3, LAST, false));
    }
    try (RaftServer server = start()) {
      assertFalse(votes(server, OTHER, 3, LAST, false));
      assertTrue(votes(server, OTHER, 4, LAST, false));
      assertFalse(votes(server, OTHER, 3, LAST, false));
    }
  }

  @Test
  void a_candidate_needs_a_log_that_is_as_up_to_date() throws IOException {
    try (RaftServer server = start()) {
      fillLog(server);
      assertFalse(votes(server, ONE, 3, TermIndex.valueOf(2, 0), false));
      assertFalse(votes(server, ONE, 3, TermIndex.valueOf(1, 9), false));
      assertTrue(votes(server, ONE, 4, TermIndex.valueOf(3, 0), false));
    }
  }

  @Test
  void a_pre_vote_changes_neither_term_nor_vote() throws IOException {
    try (RaftServer server = start()) {
      fillLog(server);
      assertTrue(votes(server, ONE, 3, LAST, true));
      assertEquals(LAST.getTerm(), server.getDivision(GROUP).getInfo().getCurrentTerm());
      assertTrue(votes(server, OTHER, 3, LAST, false));
    }
  }

  @Test
  void a_member_without_data_does_not_vote() throws IOException {
    try (RaftServer server = start()) {
      assertFalse(votes(server, ONE, 3, LAST, false));
    }
  }

  private RaftServer start() throws IOException {
    var properties = new RaftProperties();
    RaftServerConfigKeys.setStorageDir(properties, List.of(directory.toFile()));
    properties.set("raft.rpc.type", NoTransport.class.getName());
    RaftServer server = RaftServer.newBuilder().setServerId(MemberIds.of(SELF)).setGroup(RaftGroup.valueOf(GROUP))
        .setStateMachine(new BaseStateMachine()).setProperties(properties)
        .setOption(RaftStorage.StartupOption.RECOVER).build();
    server.start();
    return server;
  }

  private static void fillLog(RaftServer server) throws IOException {
    var request = AppendEntriesRequestProto.newBuilder()
        .setServerRequest(from(ONE)).setLeaderTerm(LAST.getTerm()).setLeaderCommit(-1).setInitializing(true);
    for (long index = 0; index <= LAST.getIndex(); index++) {
      request.addEntries(LogEntryProto.newBuilder()
          .setTerm(LAST.getTerm()).setIndex(index).setMetadataEntry(MetadataProto.newBuilder().setCommitIndex(-1)));
    }
    server.appendEntries(request.build());
  }

  private static boolean votes(RaftServer server, long candidate, long term, TermIndex last, boolean preVote)
      throws IOException {
    var request = RequestVoteRequestProto.newBuilder().setServerRequest(from(candidate))
        .setCandidateTerm(term).setCandidateLastEntry(last.toProto()).setPreVote(preVote);
    try {
      return MembershipVotes.respond(server, request.build()).getServerReply().getSuccess();
    } catch (ServerNotReadyException _) {
      return false; // This is how Ratis refuses on such a member.
    }
  }

  private static RaftRpcRequestProto.Builder from(long member) {
    return RaftRpcRequestProto.newBuilder().setRequestorId(MemberIds.of(member).toByteString())
        .setReplyId(MemberIds.of(SELF).toByteString()).setRaftGroupId(ProtoUtils.toRaftGroupIdProtoBuilder(GROUP));
  }

  /** A transport that does nothing. Ratis creates it by its class name. */
  public static final class NoTransport implements RpcType, ServerFactory {
    @Override
    public String name() {
      return getClass().getName();
    }

    @Override
    public RpcFactory newFactory(Parameters parameters) {
      return this;
    }

    @Override
    public RpcType getRpcType() {
      return this;
    }

    @Override
    public RaftServerRpc newRaftServerRpc(RaftServer server) {
      return (RaftServerRpc) Proxy.newProxyInstance(
          getClass().getClassLoader(), new Class<?>[] {RaftServerRpc.class}, (_, _, _) -> null);
    }
  }
}
