package dev.keelson.acceptance.agents;

import dev.keelson.agent.device.proto.DRAPluginGrpc;
import dev.keelson.agent.device.proto.Device;
import dev.keelson.agent.device.proto.NodePrepareResourceResponse;
import dev.keelson.agent.device.proto.NodePrepareResourcesRequest;
import dev.keelson.agent.device.proto.NodePrepareResourcesResponse;
import dev.keelson.agent.device.proto.NodeUnprepareResourceResponse;
import dev.keelson.agent.device.proto.NodeUnprepareResourcesRequest;
import dev.keelson.agent.device.proto.NodeUnprepareResourcesResponse;
import dev.keelson.agent.plugin.proto.InfoRequest;
import dev.keelson.agent.plugin.proto.PluginInfo;
import dev.keelson.agent.plugin.proto.RegistrationGrpc;
import dev.keelson.agent.plugin.proto.RegistrationStatus;
import dev.keelson.agent.plugin.proto.RegistrationStatusResponse;
import io.grpc.Server;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/** A DRA driver that runs in the test's process, and gives every claim the CDI device {@code example.com/gpu=big}. */
final class SampleDriver implements AutoCloseable {
  final CompletableFuture<Boolean> registered = new CompletableFuture<>();
  /** The names of the claims. */
  final Set<String> prepared = ConcurrentHashMap.newKeySet();

  private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private final Path socket;
  private final Server server;

  SampleDriver(Path socket) throws IOException {
    this.socket = socket;
    this.server = NettyServerBuilder.forAddress(UnixDomainSocketAddress.of(socket))
        .channelFactory(NioServerDomainSocketChannel::new).withChildOption(ChannelOption.SO_KEEPALIVE, null)
        .bossEventLoopGroup(loop).workerEventLoopGroup(loop)
        .addService(new Registration()).addService(new Claims()).build().start();
  }

  private final class Registration extends RegistrationGrpc.RegistrationImplBase {
    @Override
    public void getInfo(InfoRequest request, StreamObserver<PluginInfo> response) {
      reply(response, PluginInfo.newBuilder().setType("DRAPlugin").setName("gpu.example.com")
          .addSupportedVersions("v1.DRAPlugin").build());
    }

    @Override
    public void notifyRegistrationStatus(
        RegistrationStatus status, StreamObserver<RegistrationStatusResponse> response) {
      registered.complete(status.getPluginRegistered());
      reply(response, RegistrationStatusResponse.getDefaultInstance());
    }
  }

  private final class Claims extends DRAPluginGrpc.DRAPluginImplBase {
    @Override
    public void nodePrepareResources(
        NodePrepareResourcesRequest request, StreamObserver<NodePrepareResourcesResponse> response) {
      var claim = request.getClaims(0);
      prepared.add(claim.getName());
      var result = NodePrepareResourceResponse.newBuilder()
          .addDevices(Device.newBuilder().addRequestNames("gpu").addCdiDeviceIds("example.com/gpu=big"));
      reply(response, NodePrepareResourcesResponse.newBuilder().putClaims(claim.getUid(), result.build()).build());
    }

    @Override
    public void nodeUnprepareResources(
        NodeUnprepareResourcesRequest request, StreamObserver<NodeUnprepareResourcesResponse> response) {
      var claim = request.getClaims(0);
      prepared.remove(claim.getName());
      reply(response, NodeUnprepareResourcesResponse.newBuilder()
          .putClaims(claim.getUid(), NodeUnprepareResourceResponse.getDefaultInstance()).build());
    }
  }

  private static <A> void reply(StreamObserver<A> response, A message) {
    response.onNext(message);
    response.onCompleted();
  }

  @Override
  public void close() throws IOException {
    server.shutdownNow();
    var _ = loop.shutdownGracefully(0, 0, TimeUnit.SECONDS);
    Files.deleteIfExists(socket);
  }
}
