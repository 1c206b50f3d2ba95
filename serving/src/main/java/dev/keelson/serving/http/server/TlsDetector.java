package dev.keelson.serving.http.server;

import dev.keelson.serving.http.connection.BrokenConnection;
import dev.keelson.serving.http.tls.TlsEngines;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.ssl.NotSslRecordException;
import io.netty.handler.ssl.SslHandler;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;

/**
 * Starts TLS. If the client sends plain text instead, the connection continues without TLS where that is allowed;
 * otherwise the client gets the error message of Go's server.
 */
final class TlsDetector extends ByteToMessageDecoder {
  private static final int RECORD_HEADER_BYTES = 5; // RFC 8446, section 5.1
  private static final byte[] PLAIN_TEXT_ERROR =
      "HTTP/1.0 400 Bad Request\r\n\r\nClient sent an HTTP request to an HTTPS server.\n"
          .getBytes(StandardCharsets.US_ASCII);

  private final TlsEngines tls;
  private final boolean allowPlain;
  private final Duration handshakeTimeout;
  private boolean refused;

  TlsDetector(TlsEngines tls, boolean allowPlain, Duration handshakeTimeout) {
    this.tls = tls;
    this.allowPlain = allowPlain;
    this.handshakeTimeout = handshakeTimeout;
  }

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
    if (refused) {
      in.skipBytes(in.readableBytes());
    } else if (in.readableBytes() >= RECORD_HEADER_BYTES) {
      if (SslHandler.isEncrypted(in, false)) {
        var handler = new SslHandler(tls.engine());
        handler.setHandshakeTimeoutMillis(handshakeTimeout.toMillis());
        var client = context.channel().remoteAddress();
        var _ = handler.handshakeFuture().addListener(handshake -> {
          if (!handshake.isSuccess()) {
            tls.handshakeFailed(client, handshake.cause());
          }
        });
        context.pipeline().replace(this, null, handler); // hands the bytes on
      } else if (allowPlain) {
        context.pipeline().remove(this);
      } else {
        refused = true;
        tls.handshakeFailed(context.channel().remoteAddress(), new NotSslRecordException());
        context.writeAndFlush(Unpooled.wrappedBuffer(PLAIN_TEXT_ERROR)).addListener(ChannelFutureListener.CLOSE);
      }
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    BrokenConnection.close(context, cause);
  }
}
