package dev.keelson.raft.ratis.rpc;

import java.io.IOException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.LongStream;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.proto.RaftProtos.RaftRpcRequestProto;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.rpc.RpcFactory;
import org.apache.ratis.rpc.RpcType;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.RaftServerConfigKeys;
import org.apache.ratis.server.RaftServerRpc;
import org.apache.ratis.server.ServerFactory;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.ProtoUtils;
import org.apache.ratis.util.TimeDuration;

/** Builds a Ratis server that receives only what a test passes to it, and starts no election meanwhile. */
final class LoneServer {
  static final RaftGroupId GROUP = RaftGroupId.randomId();
  static final long SELF = 1;

  private LoneServer() {}

  static RaftServer start(Path directory, long... voters) throws IOException {
    var properties = new RaftProperties();
    RaftServerConfigKeys.setStorageDir(properties, List.of(directory.toFile()));
    properties.set("raft.rpc.type", NoTransport.class.getName());
    RaftServerConfigKeys.Rpc.setTimeoutMin(properties, TimeDuration.ONE_MINUTE);
    RaftServerConfigKeys.Rpc.setTimeoutMax(properties, TimeDuration.ONE_MINUTE.multiply(2));
    var peers = LongStream.of(voters).mapToObj(id -> RaftPeer.newBuilder().setId(MemberIds.of(id)).build()).toList();
    RaftServer server = RaftServer.newBuilder().setServerId(MemberIds.of(SELF))
        .setGroup(RaftGroup.valueOf(GROUP, peers)).setStateMachine(new BaseStateMachine()).setProperties(properties)
        .setOption(RaftStorage.StartupOption.RECOVER).build();
    server.start();
    return server;
  }

  /** Returns the header of a request from that member. */
  static RaftRpcRequestProto.Builder requestFrom(long member) {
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
