package dev.keelson.acceptance.agents;

import static dev.keelson.acceptance.agents.UnixGrpcServer.reply;

import dev.keelson.agent.device.plugin.proto.AllocateRequest;
import dev.keelson.agent.device.plugin.proto.AllocateResponse;
import dev.keelson.agent.device.plugin.proto.DeviceIds;
import dev.keelson.agent.device.plugin.proto.DevicePluginGrpc;
import dev.keelson.agent.device.plugin.proto.DevicePluginOptions;
import dev.keelson.agent.device.plugin.proto.Empty;
import dev.keelson.agent.device.plugin.proto.ListAndWatchResponse;
import dev.keelson.agent.device.plugin.proto.RegisterRequest;
import dev.keelson.agent.device.plugin.proto.RegistrationGrpc;
import io.grpc.Context;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.StreamObserver;
import io.netty.channel.ChannelOption;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import java.io.File;
import java.io.IOException;
import java.net.UnixDomainSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * A device plugin with the widgets {@code a}, {@code b} and {@code c}, which runs as a pod. Files in {@code /faults}
 * make it misbehave: {@code slow}, {@code crash}, {@code wrong}, or the name of a widget that is unhealthy.
 */
final class SamplePlugin extends DevicePluginGrpc.DevicePluginImplBase {
  private static final Path SOCKETS = Path.of("/var/lib/kubelet/device-plugins");
  private static final Duration POLL = Duration.ofMillis(100);

  /** Registers again whenever its socket is removed. */
  public static void main(String[] args) throws IOException {
    var socket = SOCKETS.resolve("widget.sock");
    var loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
    while (true) {
      // With this authority, as the Go clients of most plugins send it.
      var agent = NettyChannelBuilder.forAddress(UnixDomainSocketAddress.of(SOCKETS.resolve("kubelet.sock")))
          .channelFactory(NioDomainSocketChannel::new).withOption(ChannelOption.SO_KEEPALIVE, null).eventLoopGroup(loop)
          .overrideAuthority("%2Fvar%2Flib%2Fkubelet%2Fdevice-plugins%2Fkubelet.sock").usePlaintext().build();
      try (var _ = new UnixGrpcServer(socket, new SamplePlugin())) {
        var _ = RegistrationGrpc.newBlockingStub(agent).withWaitForReady().register(RegisterRequest.newBuilder()
            .setVersion("v1beta1").setEndpoint("widget.sock").setResourceName("example.com/widget").build());
        agent.shutdownNow();
        while (Files.exists(socket)) {
          pause();
        }
      }
    }
  }

  private static void pause() {
    LockSupport.parkNanos(POLL.toNanos());
  }

  private static File fault(String name) {
    return new File("/faults", name);
  }

  @Override
  public void getDevicePluginOptions(Empty request, StreamObserver<DevicePluginOptions> response) {
    reply(response, DevicePluginOptions.newBuilder().setPreStartRequired(true).build());
  }

  @Override
  public void listAndWatch(Empty request, StreamObserver<ListAndWatchResponse> response) {
    for (var sent = ListAndWatchResponse.getDefaultInstance(); !Context.current().isCancelled(); pause()) {
      var list = ListAndWatchResponse.newBuilder();
      List.of("a", "b", "c")
          .forEach(id -> list.addDevicesBuilder().setId(id).setHealth(fault(id).exists() ? "Unhealthy" : "Healthy"));
      if (!sent.equals(list.build())) {
        sent = list.build();
        response.onNext(sent);
      }
    }
  }

  @Override
  public void allocate(AllocateRequest request, StreamObserver<AllocateResponse> response) {
    var ids = String.join(",", request.getContainers(0).getIdsList());
    System.out.println("allocate " + ids);
    while (fault("slow").exists()) {
      pause();
    }
    if (fault("crash").delete()) {
      Runtime.getRuntime().halt(1);
    }
    var container = AllocateResponse.Container.newBuilder().putEnvs("WIDGETS", ids);
    container.addDevicesBuilder().setContainerPath("/dev/widget").setHostPath("/dev/zero").setPermissions("r");
    container.addMountsBuilder().setContainerPath("/widget").setHostPath("/run/cdi").setReadOnly(true);
    container.addCdiDevicesBuilder().setName("example.com/gpu=big");
    reply(response, fault("wrong").exists() ? AllocateResponse.getDefaultInstance()
        : AllocateResponse.newBuilder().addContainers(container).build());
  }

  @Override
  public void preStartContainer(DeviceIds request, StreamObserver<Empty> response) {
    System.out.println("prestart " + String.join(",", request.getIdsList()));
    reply(response, Empty.getDefaultInstance());
  }
}
