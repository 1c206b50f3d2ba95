package dev.keelson.raft.wire;

import dev.keelson.raft.PeerTls;
import io.netty.bootstrap.Bootstrap;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelInitializer;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelPipeline;
import io.netty.channel.ChannelPromise;
import io.netty.channel.ConnectTimeoutException;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.handler.ssl.SslHandler;
import io.netty.util.AttributeKey;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** Opens connections to other members. Thread-safe. */
public final class Dialer {
  /** The address that a channel connects to, once its name is resolved. */
  private static final AttributeKey<InetAddress> TARGET = AttributeKey.valueOf(Dialer.class, "target");

  private final NettyLoop loop;
  private final int payloadBytesMax;
  private final Optional<PeerTls> tls;
  private final HostResolver hostResolver;

  /** {@code payloadBytesMax} limits incoming frames; {@code tls} is for https and unixs URLs. */
  public Dialer(NettyLoop loop, int payloadBytesMax, Optional<PeerTls> tls) {
    this(loop, payloadBytesMax, tls, InetAddress::getAllByName);
  }

  Dialer(NettyLoop loop, int payloadBytesMax, Optional<PeerTls> tls, HostResolver.Resolver resolver) {
    this.loop = loop;
    this.payloadBytesMax = payloadBytesMax;
    this.tls = tls;
    this.hostResolver = new HostResolver(resolver);
  }

  /** Opens a connection whose frames go to {@code handler}. */
  ChannelFuture dial(PeerUrl url, Supplier<ChannelHandler> handler) {
    return connect(url, pipeline -> pipeline.addLast(Frame.decoder(payloadBytesMax), handler.get()));
  }

  /**
   * Opens a connection and closes it again. Without TLS, so that only the other side's kernel is needed. The result is
   * false only if that side has refused the connection; any other obstacle fails the future.
   */
  CompletableFuture<Boolean> accepts(PeerUrl url) {
    var accepted = new CompletableFuture<Boolean>();
    var plain = new PeerUrl(url.text(), false, url.host(), url.port(), url.socketFile());
    ChannelFuture _ = connect(plain, _ -> {}).addListener(connecting -> {
      if (connecting.isSuccess() || isRefusal(connecting.cause())) {
        accepted.complete(connecting.isSuccess());
      } else {
        accepted.completeExceptionally(connecting.cause());
      }
    }).addListener(ChannelFutureListener.CLOSE);
    return accepted;
  }

  private static boolean isRefusal(Throwable cause) {
    return cause instanceof ConnectException && !(cause instanceof ConnectTimeoutException);
  }

  /** Opens a connection. {@code handlers} adds to its pipeline after the TLS handlers. */
  ChannelFuture connect(PeerUrl url, Consumer<ChannelPipeline> handlers) {
    Bootstrap bootstrap = new Bootstrap()
        .group(loop.group())
        .option(ChannelOption.ALLOCATOR, loop.allocator())
        .option(ChannelOption.CONNECT_TIMEOUT_MILLIS, (int) Limits.CONNECT_TIMEOUT.toMillis())
        .option(ChannelOption.WRITE_BUFFER_WATER_MARK,
            new WriteBufferWaterMark(Limits.UNSENT_BYTES_MAX / 2, Limits.UNSENT_BYTES_MAX))
        .handler(new ChannelInitializer<Channel>() {
          @Override
          protected void initChannel(Channel channel) {
            if (url.secure()) {
              tls.ifPresent(engines -> channel.pipeline().addLast(
                  new SslHandler(engines.clientEngine(url.host(), url.port())),
                  new TlsFailures(cause -> engines.outboundFailed(url.text(), cause))));
            }
            handlers.accept(channel.pipeline());
          }
        });
    return url.socketFile().map(file -> bootstrap.channel(loop.unixSocket()).connect(loop.unixAddress(file)))
        .orElseGet(() -> resolveAndConnect(
            bootstrap.channel(loop.socket()).option(ChannelOption.TCP_NODELAY, true).register(), url));
  }

  private ChannelFuture resolveAndConnect(ChannelFuture registered, PeerUrl url) {
    if (registered.cause() != null) {
      return registered;
    }
    Channel channel = registered.channel();
    ChannelPromise connected = channel.newPromise().addListener(ChannelFutureListener.CLOSE_ON_FAILURE);
    var _ = hostResolver.resolve(url.host()).whenCompleteAsync((addresses, unknown) -> {
      if (addresses == null) {
        connected.tryFailure(unknown);
      } else {
        channel.attr(TARGET).set(addresses.getFirst());
        ChannelFuture _ = channel.connect(new InetSocketAddress(addresses.getFirst(), url.port()), connected);
      }
    }, channel.eventLoop());
    return connected;
  }

  /** Whether the URL's name now has only other addresses than the one that the channel was dialed to. */
  CompletableFuture<Boolean> hasMoved(PeerUrl url, Channel channel) {
    InetAddress target = channel.attr(TARGET).get();
    return target == null
        ? CompletableFuture.completedFuture(false)
        : hostResolver.resolve(url.host()).handle((addresses, _) -> addresses != null && !addresses.contains(target));
  }
}
