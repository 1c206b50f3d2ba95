package dev.keelson.api.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.bootstrap.Bootstrap;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.epoll.EpollDomainDatagramChannel;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.unix.DomainDatagramPacket;
import io.netty.channel.unix.DomainSocketAddress;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What systemd hears of a unit of {@code Type=notify}. */
final class SupervisorTest {
  @Test
  void a_member_says_that_it_is_ready(@TempDir Path home) throws Exception {
    var received = new CompletableFuture<String>();
    try (var group = new MultiThreadIoEventLoopGroup(1, EpollIoHandler.newFactory())) {
      var socket = home.resolve("notify").toFile();
      new Bootstrap().group(group).channel(EpollDomainDatagramChannel.class)
          .handler(new SimpleChannelInboundHandler<DomainDatagramPacket>() {
            @Override
            protected void channelRead0(ChannelHandlerContext context, DomainDatagramPacket packet) {
              received.complete(packet.content().toString(UTF_8));
            }
          }).bind(new DomainSocketAddress(socket)).sync();
      new Supervisor(Map.of("NOTIFY_SOCKET", socket.toString())).notifyReady();
      assertEquals("READY=1", received.get(60, TimeUnit.SECONDS));
    }
  }
}
