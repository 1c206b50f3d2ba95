package dev.keelson.agent.device.plugin;

import dev.keelson.agent.device.plugin.proto.AllocateRequest;
import dev.keelson.agent.device.plugin.proto.AllocateResponse;
import dev.keelson.agent.device.plugin.proto.DeviceIds;
import dev.keelson.agent.device.plugin.proto.DevicePluginGrpc;
import dev.keelson.agent.device.plugin.proto.DevicePluginOptions;
import dev.keelson.agent.device.plugin.proto.Empty;
import dev.keelson.agent.device.plugin.proto.ListAndWatchResponse;
import dev.keelson.agent.device.plugin.proto.PreferredAllocationRequest;
import dev.keelson.agent.device.plugin.proto.PreferredAllocationResponse;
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
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A device plugin that records its calls. */
final class TestPlugin extends DevicePluginGrpc.DevicePluginImplBase implements AutoCloseable {
  final BlockingQueue<String> calls = new LinkedBlockingQueue<>();
  final Path socket;
  volatile List<String> preferred = List.of();
  /** Answers Allocate instead. */
  volatile @Nullable Consumer<StreamObserver<AllocateResponse>> fault;

  private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private final CompletableFuture<StreamObserver<ListAndWatchResponse>> watch = new CompletableFuture<>();
  private final boolean optionalCalls;
  private final Server server;

  TestPlugin(Path socket, boolean optionalCalls) throws IOException {
    this.socket = socket;
    this.optionalCalls = optionalCalls;
    this.server = NettyServerBuilder.forAddress(UnixDomainSocketAddress.of(socket))
        .channelFactory(NioServerDomainSocketChannel::new).withChildOption(ChannelOption.SO_KEEPALIVE, null)
        .bossEventLoopGroup(loop).workerEventLoopGroup(loop).addService(this).build().start();
  }

  /** An ID that ends with "!" is unhealthy. All are on NUMA node 1. */
  void list(String... ids) throws Exception {
    var response = ListAndWatchResponse.newBuilder();
    for (var id : ids) {
      response.addDevicesBuilder().setId(id.replace("!", "")).setHealth(id.endsWith("!") ? "Unhealthy" : "Healthy")
          .getTopologyBuilder().addNodesBuilder().setId(1);
    }
    watch.get(1, TimeUnit.MINUTES).onNext(response.build());
  }

  List<String> takeCalls() {
    var taken = new ArrayList<String>();
    calls.drainTo(taken);
    return taken;
  }

  @Override
  public void getDevicePluginOptions(Empty request, StreamObserver<DevicePluginOptions> response) {
    reply(response, DevicePluginOptions.newBuilder().setPreStartRequired(optionalCalls)
        .setGetPreferredAllocationAvailable(optionalCalls).build());
  }

  @Override
  public void listAndWatch(Empty request, StreamObserver<ListAndWatchResponse> response) {
    watch.complete(response);
  }

  @Override
  public void getPreferredAllocation(
      PreferredAllocationRequest request, StreamObserver<PreferredAllocationResponse> response) {
    var wanted = request.getContainers(0);
    calls.add("prefer " + wanted.getSize() + " of " + wanted.getAvailableList() + " with "
        + wanted.getMustIncludeList());
    reply(response,
        PreferredAllocationResponse.newBuilder().addContainers(DeviceIds.newBuilder().addAllIds(preferred)).build());
  }

  @Override
  public void allocate(AllocateRequest request, StreamObserver<AllocateResponse> response) {
    var ids = request.getContainers(0).getIdsList();
    var instead = fault;
    calls.add("allocate " + ids);
    if (instead != null) {
      instead.accept(response);
    } else {
      reply(response, AllocateResponse.newBuilder()
          .addContainers(AllocateResponse.Container.newBuilder().putEnvs("GPUS", String.join(",", ids))).build());
    }
  }

  @Override
  public void preStartContainer(DeviceIds request, StreamObserver<Empty> response) {
    calls.add("prestart " + request.getIdsList());
    reply(response, Empty.getDefaultInstance());
  }

  static <A> void reply(StreamObserver<A> response, A message) {
    response.onNext(message);
    response.onCompleted();
  }

  @Override
  public void close() {
    server.shutdownNow();
    var _ = loop.shutdownGracefully(0, 0, TimeUnit.SECONDS);
  }
}
