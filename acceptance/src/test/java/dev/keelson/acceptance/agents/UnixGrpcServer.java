package dev.keelson.acceptance.agents;

import io.grpc.BindableService;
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
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The gRPC server of a test's plugin. Its thread keeps the JVM running until it is closed. */
final class UnixGrpcServer implements AutoCloseable {
  private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private final Path socket;
  private final Server server;

  /** Replaces the socket that a killed predecessor has left. */
  UnixGrpcServer(Path socket, BindableService... services) throws IOException {
    Files.deleteIfExists(socket);
    var builder = NettyServerBuilder.forAddress(UnixDomainSocketAddress.of(socket))
        .channelFactory(NioServerDomainSocketChannel::new).withChildOption(ChannelOption.SO_KEEPALIVE, null)
        .bossEventLoopGroup(loop).workerEventLoopGroup(loop);
    List.of(services).forEach(builder::addService);
    this.socket = socket;
    this.server = builder.build().start();
  }

  static <A> void reply(StreamObserver<A> response, A message) {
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
