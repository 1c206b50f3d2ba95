package dev.keelson.serving.http.server;

import dev.keelson.serving.http.HttpLimits;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * The server's threads and their read buffers. They accept connections too, because a separate thread for that would be
 * idle.
 */
record Loops(EventLoopGroup group, boolean epoll, ByteBufAllocator memory) {
  /** Enough to empty a listener's queue. */
  private static final Duration LAST_ACCEPTS = Duration.ofMillis(10);

  static Loops start(int count) {
    boolean epoll = Epoll.isAvailable();
    return new Loops(group(count, epoll), epoll, memory(count));
  }

  private static EventLoopGroup group(int count, boolean epoll) {
    var io = epoll ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
    return new MultiThreadIoEventLoopGroup(count, new DefaultThreadFactory("http", true), io);
  }

  /**
   * One arena a loop and small chunks: a member should stay under 400 MB in all. Netty's defaults give each arena
   * chunks of 4 MiB and keep twice as many arenas as cores.
   */
  private static ByteBufAllocator memory(int arenas) {
    return new PooledByteBufAllocator(
        true,
        1,
        arenas,
        HttpLimits.ARENA_PAGE_BYTES,
        HttpLimits.ARENA_ORDER,
        HttpLimits.ARENA_CACHE_SMALL,
        HttpLimits.ARENA_CACHE_NORMAL,
        false);
  }

  /**
   * Closes the listeners, and returns when the last connections have their pipelines. The kernel resets connections
   * that are not accepted by then, and they pile up while a loop is busy. So the listeners first move to an idle one.
   */
  synchronized void stopListening(List<Channel> listeners) {
    var open = listeners.stream().filter(Channel::isOpen).toList();
    if (open.isEmpty()) {
      return;
    }
    var acceptor = group(1, epoll);
    for (var listener : open) {
      listener.deregister().awaitUninterruptibly();
      acceptor.register(listener).awaitUninterruptibly();
    }
    acceptor.execute(() -> open.forEach(listener -> {
      // Scheduled on the loop itself, so that it accepts at least once in between.
      var _ = acceptor.schedule(() -> {
        var _ = listener.close();
      }, LAST_ACCEPTS.toMillis(), TimeUnit.MILLISECONDS);
    }));
    open.forEach(listener -> listener.closeFuture().awaitUninterruptibly());
    acceptor.shutdownGracefully(0, 0, TimeUnit.SECONDS).awaitUninterruptibly();
    group.forEach(loop -> loop.submit(() -> {}).awaitUninterruptibly());
  }

  /** Sends an event to the connections, with one task for each loop instead of one for each connection. */
  static void fire(ChannelGroup connections, Object event) {
    connections.stream().collect(Collectors.groupingBy(Channel::eventLoop)).forEach((loop, own) ->
        loop.execute(() -> own.forEach(connection -> connection.pipeline().fireUserEventTriggered(event))));
  }

  Channel listen(ListenAddress listenAddress, ChannelGroup connections, Pipelines pipelines) throws IOException {
    var server = new ServerBootstrap()
        .group(group, group)
        .option(ChannelOption.SO_BACKLOG, HttpLimits.BACKLOG)
        .option(ChannelOption.ALLOCATOR, memory)
        .childOption(ChannelOption.ALLOCATOR, memory)
        .childHandler(new ChannelInitializer<>() {
          @Override
          protected void initChannel(Channel channel) {
            connections.add(channel);
            pipelines.open(channel, listenAddress);
          }
        });
    return switch (listenAddress.address()) {
      case UnixDomainSocketAddress file -> listen(server, file);
      case InetSocketAddress address -> listen(server, address);
      default -> throw new IllegalArgumentException("unsupported type of listen address: " + listenAddress.address());
    };
  }

  private Channel listen(ServerBootstrap server, InetSocketAddress address) throws IOException {
    server.channel(epoll ? EpollServerSocketChannel.class : NioServerSocketChannel.class)
        .option(ChannelOption.SO_REUSEADDR, true)
        .childOption(ChannelOption.TCP_NODELAY, true)
        .childOption(ChannelOption.SO_KEEPALIVE, true);
    return bind(server, address, "tcp " + text(address));
  }

  private Channel listen(ServerBootstrap server, UnixDomainSocketAddress address) throws IOException {
    var name = "unix " + address.getPath();
    try {
      SocketFile.of(address).clear();
    } catch (IOException unfit) {
      throw new IOException("listen " + name + ": bind: " + unfit.getMessage(), unfit);
    }
    return epoll
        ? bind(server.channel(EpollServerDomainSocketChannel.class),
            new DomainSocketAddress(address.getPath().toString()), name)
        : bind(server.channel(NioServerDomainSocketChannel.class), address, name);
  }

  private static Channel bind(ServerBootstrap server, SocketAddress address, String name) throws IOException {
    var bound = server.bind(address).awaitUninterruptibly();
    if (!bound.isSuccess()) {
      throw new IOException("listen " + name + ": bind: " + reason(bound.cause()), bound.cause());
    }
    return bound.channel();
  }

  private static String text(InetSocketAddress address) {
    var host = address.isUnresolved() ? address.getHostString() : address.getAddress().getHostAddress();
    return host.contains(":") ? "[" + host + "]:" + address.getPort() : host + ":" + address.getPort();
  }

  /** Epoll says "bind(..) failed with error(-98): Address already in use". */
  private static String reason(Throwable cause) {
    var text = String.valueOf(cause.getMessage());
    return text.substring(text.lastIndexOf(": ") < 0 ? 0 : text.lastIndexOf(": ") + 2).toLowerCase(Locale.ROOT);
  }
}
