package dev.keelson.acceptance.operations;

import static java.util.Objects.requireNonNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.epoll.EpollDomainDatagramChannel;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.unix.DomainDatagramPacket;
import io.netty.channel.unix.DomainSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

/** The socket that systemd names in {@code NOTIFY_SOCKET}. */
final class NotifySocket implements AutoCloseable {
  private final EventLoopGroup group = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory());
  private final BlockingQueue<String> received = new LinkedBlockingQueue<>();

  NotifySocket(Path file) throws InterruptedException {
    new Bootstrap().group(group).channel(EpollDomainDatagramChannel.class)
        .handler(new SimpleChannelInboundHandler<DomainDatagramPacket>() {
          @Override
          protected void channelRead0(ChannelHandlerContext context, DomainDatagramPacket packet) {
            received.add(packet.content().toString(StandardCharsets.UTF_8));
          }
        }).bind(new DomainSocketAddress(file.toFile())).sync();
  }

  /** The next message. */
  String await(Duration limit) throws InterruptedException {
    return requireNonNull(received.poll(limit.toMillis(), TimeUnit.MILLISECONDS), "no message in time");
  }

  /** Skips other messages. */
  void await(String message, Duration limit) throws InterruptedException {
    long end = System.nanoTime() + limit.toNanos();
    while (!await(limit).equals(message)) {
      assertTrue(System.nanoTime() - end < 0, "no " + message + " in time");
    }
  }

  @Override
  public void close() {
    var _ = group.shutdownGracefully(0, 0, TimeUnit.SECONDS);
  }
}
