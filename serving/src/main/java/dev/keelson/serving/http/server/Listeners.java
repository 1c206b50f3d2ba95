package dev.keelson.serving.http.server;

import dev.keelson.serving.http.HttpLimits;
import io.netty.bootstrap.ServerBootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.epoll.EpollServerDomainSocketChannel;
import io.netty.channel.epoll.EpollServerSocketChannel;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.socket.nio.NioServerDomainSocketChannel;
import io.netty.channel.socket.nio.NioServerSocketChannel;
import io.netty.channel.unix.DomainSocketAddress;
import io.netty.util.concurrent.Future;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.UnixDomainSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/** The sockets on which a server accepts connections. Thread-safe. */
final class Listeners {
  /** Enough to empty a listener's queue. */
  private static final Duration LAST_ACCEPTS = Duration.ofMillis(10);

  private final Loops loops;
  private final List<Channel> channels = new ArrayList<>();

  Listeners(Loops loops) {
    this.loops = loops;
  }

  /** Listens on one more address, and returns it with port 0 resolved. */
  synchronized ListenAddress open(ListenAddress listenAddress, ChannelGroup connections, Pipelines pipelines)
      throws IOException {
    var server = new ServerBootstrap()
        .group(loops.group(), loops.group())
        .option(ChannelOption.SO_BACKLOG, HttpLimits.BACKLOG)
        .option(ChannelOption.ALLOCATOR, loops.memory())
        .childOption(ChannelOption.ALLOCATOR, loops.memory())
        .childHandler(new ChannelInitializer<>() {
          @Override
          protected void initChannel(Channel channel) {
            connections.add(channel);
            pipelines.open(channel, listenAddress);
          }
        });
    var listener = switch (listenAddress.address()) {
      case UnixDomainSocketAddress file -> listen(server, file);
      case InetSocketAddress address -> listen(server, address);
      default -> throw new IllegalArgumentException("unsupported type of listen address: " + listenAddress.address());
    };
    channels.add(listener);
    return listener.localAddress() instanceof InetSocketAddress tcp ? listenAddress.boundTo(tcp) : listenAddress;
  }

  /**
   * Closes all listeners, and returns when the last connections have their pipelines. The kernel resets connections
   * that are not accepted by then, and they pile up while a loop is busy. So the listeners first move to an idle loop.
   * A loop that hangs for longer than {@code limit} closes its listener when it resumes.
   */
  synchronized void close(Duration limit) {
    var open = channels.stream().filter(Channel::isOpen).toList();
    if (open.isEmpty()) {
      return;
    }
    var acceptor = Loops.group(1, loops.epoll());
    long end = acceptor.ticker().nanoTime() + limit.toNanos();
    for (var listener : open) {
      if (await(listener.deregister(), end)) {
        await(acceptor.register(listener), end);
      }
    }
    acceptor.execute(() -> open.forEach(listener -> {
      // Scheduled on the loop itself, so that it accepts at least once in between.
      var _ = acceptor.schedule(() -> {
        var _ = listener.close();
      }, LAST_ACCEPTS.toMillis(), TimeUnit.MILLISECONDS);
    }));
    for (var listener : open) {
      if (!await(listener.closeFuture(), end)) {
        var _ = listener.close();
      }
    }
    channels.clear();
    await(acceptor.shutdownGracefully(0, 0, TimeUnit.SECONDS), end);
    loops.group().forEach(loop -> await(loop.submit(() -> {}), end));
  }

  private boolean await(Future<?> step, long endNanos) {
    return step.awaitUninterruptibly(endNanos - loops.group().ticker().nanoTime(), TimeUnit.NANOSECONDS);
  }

  private Channel listen(ServerBootstrap server, InetSocketAddress address) throws IOException {
    server.channel(loops.epoll() ? EpollServerSocketChannel.class : NioServerSocketChannel.class)
        .option(ChannelOption.SO_REUSEADDR, true)
        .childOption(ChannelOption.TCP_NODELAY, true)
        .childOption(ChannelOption.SO_KEEPALIVE, true);
    return bind(server, address, "tcp " + text(address));
  }

  private Channel listen(ServerBootstrap server, UnixDomainSocketAddress address) throws IOException {
    var name = "unix " + address.getPath();
    try {
      SocketFile.of(address).removeIfStale();
    } catch (IOException failure) {
      throw new IOException("listen " + name + ": bind: " + failure.getMessage(), failure);
    }
    return loops.epoll()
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
