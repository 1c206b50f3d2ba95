package dev.keelson.serving.http.h1;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.keelson.serving.http.connection.ConnectionTracker;
import dev.keelson.serving.http.connection.RequestReadTimer;
import dev.keelson.serving.http.connection.TrackedConnection;
import dev.keelson.serving.http.h2.RequestBudget;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.util.ReferenceCountUtil;
import io.netty.util.concurrent.Ticker;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** What a WebSocket makes of frames, without a network. */
class Http1WebSocketTest {
  private static final int TEXT_BYTES = 50;
  /** RFC 6455, section 5.2: what clients send is masked, here with zeros. */
  private static final String TEXT = "\u0081" + (char) (0x80 | TEXT_BYTES) + "\0\0\0\0" + "x".repeat(TEXT_BYTES);
  private static final String PING = "\u0089\u0080\0\0\0\0";
  private static final String CLOSE = "\u0088\u0080\0\0\0\0";

  private final RequestBudget budget = new RequestBudget(1 << 20);
  private final RequestReadTimer timer = new RequestReadTimer(Duration.ofSeconds(30), budget);
  private final List<Object> unread = new ArrayList<>();

  /** As a socket whose buffer is full. */
  private final class Stuck extends ChannelOutboundHandlerAdapter {
    @Override
    public void write(ChannelHandlerContext context, Object message, ChannelPromise promise) {
      unread.add(message);
    }
  }

  /** As TLS that gets new keys, and hands on nothing. */
  private static final class NewKeys extends ChannelInboundHandlerAdapter {
    @Override
    public void channelRead(ChannelHandlerContext context, Object message) {
      ReferenceCountUtil.release(message);
    }
  }

  private Http1WebSocket open(EmbeddedChannel channel) {
    channel.config().setAutoRead(false);
    var trackedConnection = new TrackedConnection(new ConnectionTracker(1, 1), channel);
    var socket = new Http1WebSocket(channel, 100, timer, new RequestMemory(budget), trackedConnection);
    socket.open();
    ask(channel, socket);
    return socket;
  }

  private static void ask(EmbeddedChannel channel, Http1WebSocket socket) {
    socket.next(_ -> { });
    channel.runPendingTasks();
  }

  @Test
  void pings_are_not_read_while_the_client_does_not_read_their_answers() {
    var channel = new EmbeddedChannel(new Stuck());
    var _ = open(channel);
    channel.writeInbound(Unpooled.copiedBuffer(PING.repeat(3), ISO_8859_1));
    assertEquals(1, unread.size());
  }

  @Test
  void pings_are_answered_and_a_farewell_is_heard_while_nobody_asks_for_a_message() {
    var channel = new EmbeddedChannel();
    var socket = open(channel);
    channel.writeInbound(Unpooled.copiedBuffer(TEXT + PING, ISO_8859_1));
    assertEquals("8a00", ByteBufUtil.hexDump(channel.<ByteBuf>readOutbound()));
    ask(channel, socket);
    channel.writeInbound(Unpooled.copiedBuffer(TEXT + CLOSE, ISO_8859_1));
    assertFalse(channel.isOpen());
  }

  @Test
  void who_is_not_read_is_not_late() {
    var clock = Ticker.newMockTicker();
    var channel = EmbeddedChannel.builder().ticker(clock).build();
    var socket = open(channel);
    channel.writeInbound(Unpooled.copiedBuffer(TEXT.repeat(3) + TEXT.substring(0, TEXT_BYTES / 2), ISO_8859_1));
    ask(channel, socket);
    clock.advance(31, TimeUnit.SECONDS);
    channel.runPendingTasks();
    assertTrue(channel.isOpen(), "the third message waits before the half one");
    ask(channel, socket);
    clock.advance(31, TimeUnit.SECONDS);
    channel.runPendingTasks();
    assertFalse(channel.isOpen(), "now its rest is waited for");
  }

  @Test
  void who_only_changes_keys_may_be_silent_as_long_as_he_likes() {
    var clock = Ticker.newMockTicker();
    var channel = EmbeddedChannel.builder().ticker(clock).build();
    channel.pipeline().addLast(timer, new NewKeys());
    var _ = open(channel);
    channel.writeInbound(Unpooled.copiedBuffer("key", ISO_8859_1));
    clock.advance(31, TimeUnit.SECONDS);
    channel.runPendingTasks();
    assertTrue(channel.isOpen());
  }

  @Test
  void a_message_counts_until_the_next_is_asked_for_and_so_do_those_that_came_with_it() {
    var channel = new EmbeddedChannel();
    var socket = open(channel);
    channel.writeInbound(Unpooled.copiedBuffer(TEXT, ISO_8859_1));
    assertEquals(TEXT_BYTES, budget.held());
    ask(channel, socket);
    assertEquals(0, budget.held());
    channel.writeInbound(Unpooled.copiedBuffer(TEXT.repeat(3), ISO_8859_1));
    assertTrue(budget.held() > 3 * TEXT_BYTES, "three, and what it takes to hold them: " + budget.held());
    ask(channel, socket);
    ask(channel, socket);
    assertEquals(TEXT_BYTES, budget.held());
  }
}
