package dev.keelson.serving.http.h1;

import dev.keelson.serving.http.BufferedResponse;
import dev.keelson.serving.http.connection.RequestReadTimer;
import dev.keelson.serving.http.h1.syntax.InputBuffer;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;

/** Sends 101 Switching Protocols on the event loop, and hands the connection and its unread bytes to a new handler. */
record Http1Upgrade(InputBuffer inbox, Http1Writer writer, RequestMemory requestMemory) {
  /** From here on, the socket is read when the tunnel asks for data. */
  void toTunnel(ChannelHandlerContext context, BufferedResponse response, Http1Tunnel tunnel) {
    if (!context.channel().isActive()) {
      tunnel.endInput(); // the pipeline is already closed
      return;
    }
    requestMemory.release();
    context.pipeline().remove(RequestReadTimer.class);
    replace(context, response, () -> context.pipeline().addLast(tunnel));
  }

  /** The request's memory stays counted until the end, and the client's messages are counted in addition. */
  void toWebSocket(ChannelHandlerContext context, BufferedResponse response, Http1WebSocket socket) {
    if (!context.channel().isActive()) {
      socket.onDisconnected();
      return;
    }
    replace(context, response, socket::open);
  }

  private void replace(ChannelHandlerContext context, BufferedResponse response, Runnable addSuccessor) {
    context.channel().config().setAutoRead(false);
    writer.upgrade(context, response);
    addSuccessor.run();
    if (!inbox.isEmpty()) {
      context.fireChannelRead(Unpooled.wrappedBuffer(inbox.rest()));
    }
    context.pipeline().remove(context.handler());
  }
}
