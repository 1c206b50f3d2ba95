package dev.keelson.agent.grpc;

import dev.keelson.base.worker.Threads;
import io.grpc.Server;
import io.grpc.ServerServiceDefinition;
import io.grpc.netty.NettyServerBuilder;
import io.netty.channel.AbstractServerChannel;
import io.netty.channel.ChannelConfig;
import io.netty.channel.ChannelOption;
import io.netty.channel.DefaultChannelConfig;
import io.netty.channel.EventLoop;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioDomainSocketChannel;
import java.io.IOException;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/** A gRPC server for connections that were accepted elsewhere. Only the worker of {@link UnixServer} calls it. */
final class ServerConnections implements AutoCloseable {
  private static final SocketAddress UNNAMED = UnixDomainSocketAddress.of("");
  private static final int CONNECTIONS_MAX = 256;
  private static final int CALLS_MAX = 16;
  private static final int REQUEST_BYTES_MAX = 64 << 10;

  private final EventLoopGroup loop = new MultiThreadIoEventLoopGroup(1, NioIoHandler.newFactory());
  private final ExecutorService calls = Threads.executor("grpc call");
  private final Semaphore permits = new Semaphore(CONNECTIONS_MAX);
  private final Listener listener = new Listener();
  private final Server server;

  ServerConnections(List<ServerServiceDefinition> services) throws IOException {
    this.server = NettyServerBuilder.forAddress(UNNAMED).channelFactory(() -> listener)
        .withChildOption(ChannelOption.SO_KEEPALIVE, null).bossEventLoopGroup(loop).workerEventLoopGroup(loop)
        .executor(calls).maxConcurrentCallsPerConnection(CALLS_MAX).maxInboundMessageSize(REQUEST_BYTES_MAX)
        .addServices(services).build().start();
  }

  void add(SocketChannel client) throws IOException {
    if (!permits.tryAcquire()) {
      client.close();
      return;
    }
    var channel = new NioDomainSocketChannel(listener, client);
    var _ = channel.closeFuture().addListener(_ -> permits.release());
    listener.pipeline().fireChannelRead(channel);
  }

  @Override
  public void close() {
    server.shutdownNow();
    calls.shutdown();
    var _ = loop.shutdownGracefully(0, 0, TimeUnit.SECONDS);
  }

  /** Takes the place of a listening socket: Netty's own channel cannot adopt one that is already bound. */
  private static final class Listener extends AbstractServerChannel {
    private final ChannelConfig config = new DefaultChannelConfig(this);
    private volatile boolean open = true;

    @Override
    public ChannelConfig config() {
      return config;
    }

    @Override
    public boolean isOpen() {
      return open;
    }

    @Override
    public boolean isActive() {
      return open;
    }

    @Override
    protected boolean isCompatible(EventLoop loop) {
      return true;
    }

    @Override
    protected SocketAddress localAddress0() {
      return UNNAMED;
    }

    @Override
    protected void doBind(SocketAddress address) {}

    @Override
    protected void doBeginRead() {}

    @Override
    protected void doClose() {
      open = false;
    }
  }
}
