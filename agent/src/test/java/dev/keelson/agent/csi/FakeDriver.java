package dev.keelson.agent.csi;

import dev.keelson.agent.csi.proto.NodeExpandVolumeResponse;
import dev.keelson.agent.csi.proto.NodeGetCapabilitiesResponse;
import dev.keelson.agent.csi.proto.NodeGetInfoResponse;
import dev.keelson.agent.csi.proto.NodeGetVolumeStatsResponse;
import dev.keelson.agent.csi.proto.NodeGrpc;
import dev.keelson.agent.csi.proto.NodePublishVolumeResponse;
import dev.keelson.agent.csi.proto.NodeServiceCapability.RPC;
import dev.keelson.agent.csi.proto.NodeStageVolumeResponse;
import dev.keelson.agent.csi.proto.NodeUnpublishVolumeResponse;
import dev.keelson.agent.csi.proto.NodeUnstageVolumeResponse;
import dev.keelson.agent.csi.proto.VolumeUsage;
import dev.keelson.agent.plugin.Plugin;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.ServerCalls;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** A driver that publishes a volume as an empty directory, records its calls, and fails as a test asks. */
final class FakeDriver implements AutoCloseable {
  static final String NAME = "disk.example.com";

  final Set<RPC.Type> capabilities = ConcurrentHashMap.newKeySet();
  /** The result of each method that fails, by its name. */
  final Map<String, Status> faults = new ConcurrentHashMap<>();
  /** The methods that never respond. */
  final Set<String> hanging = ConcurrentHashMap.newKeySet();
  /** The calls that change a volume. */
  final BlockingQueue<Call> calls = new LinkedBlockingQueue<>();
  final Plugin plugin;
  volatile NodeGetInfoResponse info = NodeGetInfoResponse.newBuilder().setNodeId("id-1").build();

  private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private final ServerServiceDefinition.Builder service = ServerServiceDefinition.builder(NodeGrpc.SERVICE_NAME);
  private final Server server;

  record Call(String method, Object request) {}

  private interface Handler<Q, A> {
    A handle(Q request) throws IOException;
  }

  FakeDriver(Path socket) throws IOException {
    plugin = new Plugin(socket, NAME, socket, List.of("1.0.0"));
    capabilities.addAll(List.of(RPC.Type.STAGE_UNSTAGE_VOLUME, RPC.Type.EXPAND_VOLUME, RPC.Type.GET_VOLUME_STATS));
    add(NodeGrpc.getNodeGetInfoMethod(), _ -> info);
    add(NodeGrpc.getNodeGetCapabilitiesMethod(), _ -> {
      var response = NodeGetCapabilitiesResponse.newBuilder();
      capabilities.forEach(type -> response.addCapabilitiesBuilder().getRpcBuilder().setType(type));
      return response.build();
    });
    add(NodeGrpc.getNodeGetVolumeStatsMethod(), _ -> NodeGetVolumeStatsResponse.newBuilder().addUsage(
        VolumeUsage.newBuilder().setUnit(VolumeUsage.Unit.BYTES).setTotal(100).setAvailable(60).setUsed(30)).build());
    add(NodeGrpc.getNodeStageVolumeMethod(), _ -> NodeStageVolumeResponse.getDefaultInstance());
    add(NodeGrpc.getNodeUnstageVolumeMethod(), _ -> NodeUnstageVolumeResponse.getDefaultInstance());
    add(NodeGrpc.getNodeExpandVolumeMethod(), _ -> NodeExpandVolumeResponse.getDefaultInstance());
    add(NodeGrpc.getNodeUnpublishVolumeMethod(), _ -> NodeUnpublishVolumeResponse.getDefaultInstance());
    add(NodeGrpc.getNodePublishVolumeMethod(), request -> {
      if (!Files.exists(Path.of(request.getTargetPath()))) {
        Files.createDirectory(Path.of(request.getTargetPath()));
      }
      return NodePublishVolumeResponse.getDefaultInstance();
    });
    server = NettyServerBuilder.forAddress(UnixDomainSocketAddress.of(socket))
        .channelFactory(NioServerDomainSocketChannel::new).withChildOption(ChannelOption.SO_KEEPALIVE, null)
        .bossEventLoopGroup(loop).workerEventLoopGroup(loop).addService(service.build()).build().start();
  }

  private <Q, A> void add(MethodDescriptor<Q, A> method, Handler<Q, A> handler) {
    var name = String.valueOf(method.getBareMethodName());
    service.addMethod(method, ServerCalls.asyncUnaryCall((request, response) -> {
      var fault = faults.get(name);
      boolean hangs = hanging.contains(name);
      if (!name.startsWith("NodeGet")) {
        calls.add(new Call(name, request));
      }
      try {
        if (fault != null) {
          response.onError(fault.asException());
        } else if (!hangs) {
          response.onNext(handler.handle(request));
          response.onCompleted();
        }
      } catch (IOException failed) {
        response.onError(Status.INTERNAL.withDescription(failed.toString()).asException());
      }
    }));
  }

  /** Waits for the next call, which must have this type. */
  <Q> Q next(Class<Q> type) throws InterruptedException {
    return type.cast(calls.take().request());
  }

  /** The calls since the last look. */
  List<String> called() {
    var methods = calls.stream().map(Call::method).toList();
    methods.forEach(_ -> calls.remove());
    return methods;
  }

  @Override
  public void close() {
    server.shutdownNow();
    var _ = loop.shutdownGracefully(0, 0, TimeUnit.SECONDS);
  }
}
