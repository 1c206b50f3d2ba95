package dev.keelson.bench.wire;

import io.grpc.Channel;
import io.grpc.ConnectivityState;
import io.grpc.ManagedChannel;
import io.grpc.netty.NettyChannelBuilder;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollSocketChannel;
import io.netty.handler.ssl.SslContext;
import io.netty.util.internal.logging.InternalLoggerFactory;
import io.netty.util.internal.logging.JdkLoggerFactory;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** gRPC connections, spread evenly over the endpoints. Callbacks run on Netty's event loops. Thread-safe. */
public final class Connections implements AutoCloseable {
  /** The number of cores of the reference machine. */
  private static final int EVENT_LOOPS = 2;

  private static final int CONNECT_TIMEOUT_SECONDS = 30;
  private static final int MESSAGE_BYTES_MAX = 64 << 20;

  static {
    // The JDK's logger omits the frames. By default, Netty would pick any logger on the class path.
    InternalLoggerFactory.setDefaultFactory(JdkLoggerFactory.INSTANCE);
  }

  private final EventLoopGroup loops = new MultiThreadIoEventLoopGroup(EVENT_LOOPS, EpollIoHandler.newFactory());
  private final List<ManagedChannel> channels;

  private Connections(List<InetSocketAddress> endpoints, int count, Optional<SslContext> tls) {
    channels = IntStream.range(0, count).mapToObj(i -> channel(endpoints.get(i % endpoints.size()), tls)).toList();
  }

  /** Waits for the handshakes, which would take much of a short measurement. Calls report a connection that failed. */
  public static Connections open(List<InetSocketAddress> endpoints, int count, Optional<TlsFiles> tls) {
    var connections = new Connections(endpoints, count, tls.map(TlsFiles::clientContext));
    CompletableFuture.allOf(connections.channels.stream().map(Connections::connect).toArray(CompletableFuture[]::new))
        .completeOnTimeout(null, CONNECT_TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
    return connections;
  }

  private static CompletableFuture<ConnectivityState> connect(ManagedChannel channel) {
    var state = channel.getState(true);
    if (state != ConnectivityState.IDLE && state != ConnectivityState.CONNECTING) {
      return CompletableFuture.completedFuture(state);
    }
    var changed = new CompletableFuture<ManagedChannel>();
    channel.notifyWhenStateChanged(state, () -> changed.complete(channel));
    return changed.thenCompose(Connections::connect);
  }

  public Channel at(int number) {
    return channels.get(number % channels.size());
  }

  private ManagedChannel channel(InetSocketAddress endpoint, Optional<SslContext> tls) {
    var builder = NettyChannelBuilder.forAddress(endpoint);
    tls.ifPresentOrElse(builder::sslContext, builder::usePlaintext);
    return builder
        .directExecutor()
        .eventLoopGroup(loops)
        .channelType(EpollSocketChannel.class)
        .maxInboundMessageSize(MESSAGE_BYTES_MAX)
        .disableRetry()
        .build();
  }

  @Override
  public void close() {
    channels.forEach(ManagedChannel::shutdownNow);
    loops.shutdownGracefully(0, 1, TimeUnit.SECONDS).awaitUninterruptibly();
  }
}
