package dev.keelson.serving.http.h1;

import dev.keelson.serving.http.HttpLimits;
import dev.keelson.serving.http.connection.RequestReadTimer;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.DuplexChannel;
import io.netty.handler.ssl.SslHandler;
import java.time.Duration;
import java.util.concurrent.TimeUnit;

/**
 * Closes a connection whose client may still be sending. If it were closed immediately, the client's kernel would
 * discard the response that explains why. So for a while, incoming data is read and ignored, as Go's server does.
 */
final class LingeringClose extends ChannelInboundHandlerAdapter {
  private long bytes;

  private LingeringClose() {}

  /** Starts a lingering close after the last response. The calling handler receives no more data. */
  static void close(ChannelHandlerContext context) {
    if (!context.channel().isActive()) {
      return; // the client cannot receive the response any more, and the pipeline is empty
    }
    context.pipeline().remove(RequestReadTimer.class);
    context.pipeline().addBefore(context.name(), null, new LingeringClose());
    closeAfterClient(context, HttpLimits.LINGER_TIMEOUT);
  }

  /** Ends the output, and closes when the client does or the time is over. The caller discards what arrives. */
  static void closeAfterClient(ChannelHandlerContext context, Duration limit) {
    context.channel().config().setAutoRead(true);
    context.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(_ -> endOutput(context));
    closeAfter(context, limit);
  }

  /** Closes the connection if it is still open when the time is over. */
  static void closeAfter(ChannelHandlerContext context, Duration limit) {
    var end = context.executor().schedule(() -> {
      var _ = context.close();
    }, limit.toMillis(), TimeUnit.MILLISECONDS);
    context.channel().closeFuture().addListener(_ -> end.cancel(false));
  }

  private static void endOutput(ChannelHandlerContext context) {
    var tls = context.pipeline().get(SslHandler.class);
    if (tls != null) {
      var _ = tls.closeOutbound();
    } else if (context.channel() instanceof DuplexChannel socket) {
      var _ = socket.shutdownOutput();
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    var piece = (ByteBuf) message;
    bytes += piece.readableBytes();
    piece.release();
    if (bytes > HttpLimits.LINGERING_BYTES_MAX) {
      var _ = context.close();
    }
  }
}
