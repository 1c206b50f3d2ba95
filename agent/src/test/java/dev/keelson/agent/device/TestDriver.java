package dev.keelson.agent.device;

import static java.util.Objects.requireNonNull;

import dev.keelson.agent.device.proto.Claim;
import dev.keelson.agent.device.proto.DRAPluginGrpc;
import dev.keelson.agent.device.proto.Device;
import dev.keelson.agent.device.proto.NodePrepareResourceResponse;
import dev.keelson.agent.device.proto.NodePrepareResourcesRequest;
import dev.keelson.agent.device.proto.NodePrepareResourcesResponse;
import dev.keelson.agent.device.proto.NodeUnprepareResourceResponse;
import dev.keelson.agent.device.proto.NodeUnprepareResourcesRequest;
import dev.keelson.agent.device.proto.NodeUnprepareResourcesResponse;
import dev.keelson.agent.plugin.proto.PluginInfo;
import dev.keelson.agent.plugin.proto.RegistrationGrpc;
import dev.keelson.agent.plugin.proto.RegistrationStatus;
import dev.keelson.agent.plugin.proto.RegistrationStatusResponse;
import io.grpc.MethodDescriptor;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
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
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** A driver that has the devices {@code a} and {@code b} for the requests of these names, and records its calls. */
final class TestDriver implements AutoCloseable {
  static final String NAME = "gpu.example.com";

  final BlockingQueue<String> calls = new LinkedBlockingQueue<>();
  /** The result for each claim, unless it is empty. */
  volatile String error = "";

  private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private final Server server;

  TestDriver(Path socket, String type, String version) throws IOException {
    var info = PluginInfo.newBuilder().setType(type).setName(NAME).addSupportedVersions(version + ".DRAPlugin").build();
    var registration = ServerServiceDefinition.builder("pluginregistration.Registration");
    add(registration, "pluginregistration.Registration", RegistrationGrpc.getGetInfoMethod(), _ -> info);
    add(registration, "pluginregistration.Registration", RegistrationGrpc.getNotifyRegistrationStatusMethod(),
        this::notified);
    var name = "k8s.io.kubelet.pkg.apis.dra." + version + ".DRAPlugin";
    var plugin = ServerServiceDefinition.builder(name);
    add(plugin, name, DRAPluginGrpc.getNodePrepareResourcesMethod(), this::prepare);
    add(plugin, name, DRAPluginGrpc.getNodeUnprepareResourcesMethod(), this::unprepare);
    Files.createDirectories(socket.getParent());
    server = NettyServerBuilder.forAddress(UnixDomainSocketAddress.of(socket))
        .channelFactory(NioServerDomainSocketChannel::new).withChildOption(ChannelOption.SO_KEEPALIVE, null)
        .bossEventLoopGroup(loop).workerEventLoopGroup(loop)
        .addService(registration.build()).addService(plugin.build()).build().start();
  }

  private static <Q, A> void add(
      ServerServiceDefinition.Builder service, String name, MethodDescriptor<Q, A> method, Function<Q, A> handler) {
    service.addMethod(method.toBuilder().setFullMethodName(name + "/" + method.getBareMethodName()).build(),
        ServerCalls.asyncUnaryCall((request, response) -> {
          response.onNext(handler.apply(request));
          response.onCompleted();
        }));
  }

  String nextCall() throws InterruptedException {
    return requireNonNull(calls.poll(1, TimeUnit.MINUTES), "the driver was not called");
  }

  private RegistrationStatusResponse notified(RegistrationStatus status) {
    calls.add(status.getPluginRegistered() ? "registered" : "refused: " + status.getError());
    return RegistrationStatusResponse.getDefaultInstance();
  }

  private NodePrepareResourcesResponse prepare(NodePrepareResourcesRequest request) {
    return NodePrepareResourcesResponse.newBuilder().putClaims(record("prepare", request.getClaims(0)),
        NodePrepareResourceResponse.newBuilder().setError(error)
            .addDevices(Device.newBuilder().addRequestNames("a").addCdiDeviceIds("example.com/gpu=a"))
            .addDevices(Device.newBuilder().addRequestNames("b/big").addCdiDeviceIds("example.com/gpu=b")).build())
        .build();
  }

  private NodeUnprepareResourcesResponse unprepare(NodeUnprepareResourcesRequest request) {
    var result = NodeUnprepareResourceResponse.newBuilder().setError(error).build();
    return NodeUnprepareResourcesResponse.newBuilder().putClaims(record("unprepare", request.getClaims(0)), result)
        .build();
  }

  private String record(String call, Claim claim) {
    calls.add(call + " " + claim.getNamespace() + "/" + claim.getName());
    return claim.getUid();
  }

  @Override
  public void close() {
    server.shutdownNow();
    var _ = loop.shutdownGracefully(0, 0, TimeUnit.SECONDS);
  }
}
