package dev.keelson.serving.http.h1;

import dev.keelson.serving.http.Answer;
import dev.keelson.serving.http.connection.ArrivalTimer;
import dev.keelson.serving.http.h1.syntax.Inbox;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;

/** Sends 101 Switching Protocols on the event loop, and hands the connection and its unread bytes to a new handler. */
record Http1Upgrade(Inbox inbox, Http1Writer writer, RequestMemory requestMemory) {
  /** From here on, the socket is read when the tunnel asks for data. */
  void toTunnel(ChannelHandlerContext context, Answer answer, Http1Tunnel tunnel) {
    if (!context.channel().isActive()) {
      tunnel.left(); // the pipeline is already closed
      return;
    }
    requestMemory.release();
    context.pipeline().remove(ArrivalTimer.class);
    replace(context, answer, () -> context.pipeline().addLast(tunnel));
  }

  /** The request's memory stays counted until the end, and the client's messages are counted in addition. */
  void toWebSocket(ChannelHandlerContext context, Answer answer, Http1WebSocket socket) {
    if (!context.channel().isActive()) {
      socket.left();
      return;
    }
    replace(context, answer, socket::open);
  }

  private void replace(ChannelHandlerContext context, Answer answer, Runnable addSuccessor) {
    context.channel().config().setAutoRead(false);
    writer.upgrade(context, answer);
    addSuccessor.run();
    if (!inbox.isEmpty()) {
      context.fireChannelRead(Unpooled.wrappedBuffer(inbox.rest()));
    }
    context.pipeline().remove(context.handler());
  }
}
