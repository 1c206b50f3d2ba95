package dev.keelson.serving.http.server;

import dev.keelson.serving.http.HttpLimits;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.EventLoopGroup;
import io.netty.channel.MultiThreadIoEventLoopGroup;
import io.netty.channel.epoll.Epoll;
import io.netty.channel.epoll.EpollIoHandler;
import io.netty.channel.group.ChannelGroup;
import io.netty.channel.nio.NioIoHandler;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.util.stream.Collectors;

/** The server's event loops and their buffers. They also accept connections, which saves an idle thread. */
record Loops(EventLoopGroup group, boolean epoll, ByteBufAllocator memory) {
  static Loops start(int count) {
    boolean epoll = Epoll.isAvailable();
    return new Loops(group(count, epoll), epoll, memory(count));
  }

  static EventLoopGroup group(int count, boolean epoll) {
    var io = epoll ? EpollIoHandler.newFactory() : NioIoHandler.newFactory();
    return new MultiThreadIoEventLoopGroup(count, new DefaultThreadFactory("http", true), io);
  }

  /** Uses one arena per loop and small chunks, to keep a member under 400 MB, which Netty's defaults would not. */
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

  /** Sends an event to the connections. One task serves all of a loop, so none of them does I/O before all have it. */
  static void fire(ChannelGroup connections, Object event) {
    connections.stream().collect(Collectors.groupingBy(Channel::eventLoop)).forEach((loop, own) ->
        loop.execute(() -> own.forEach(connection -> connection.pipeline().fireUserEventTriggered(event))));
  }
}
