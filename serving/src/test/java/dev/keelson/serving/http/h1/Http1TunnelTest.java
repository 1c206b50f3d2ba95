package dev.keelson.serving.http.h1;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

final class Http1TunnelTest {
  @Test
  void the_socket_is_read_only_when_all_pieces_of_the_last_read_are_consumed() throws IOException {
    var channel = new EmbeddedChannel();
    var tunnel = new Http1Tunnel(channel);
    var reads = new AtomicInteger();
    channel.pipeline().addLast(new ChannelOutboundHandlerAdapter() {
      @Override
      public void read(ChannelHandlerContext context) {
        reads.incrementAndGet();
        context.fireChannelRead(Unpooled.wrappedBuffer(new byte[] {1}));
        context.fireChannelRead(Unpooled.wrappedBuffer(new byte[] {2}));
      }
    }, tunnel);
    assertArrayEquals(new byte[] {1, 2, 1, 2}, tunnel.input().readNBytes(4));
    assertEquals(2, reads.get());
  }
}
