package dev.keelson.raft.wire;

import dev.keelson.raft.PeerHttpHandler;
import dev.keelson.raft.PeerHttpHandler.Response;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Separates HTTP requests from members' connections on the peer port, by the first byte. A zero starts a member's
 * frame, and this handler removes itself. A letter starts an HTTP request, which gets one response. Runs on the
 * replica's loop.
 */
final class PeerHttpDecoder extends ByteToMessageDecoder {
  private static final ByteBuf HEAD_END = Unpooled.unreleasableBuffer(Unpooled.copiedBuffer("\r\n\r\n",
      StandardCharsets.ISO_8859_1).asReadOnly());
  private static final Pattern REQUEST = Pattern.compile("([A-Z]+) ([^ ?]*)(?:\\?[^ ]*)? HTTP/1\\.[01]");

  /** The first byte of a TLS record that begins a handshake (RFC 8446, section 5.1). */
  private static final int TLS_HANDSHAKE = 22;

  private final Supplier<PeerHttpHandler> handler;
  private final TlsMismatchLog tlsMismatchLog;
  private boolean responded;

  PeerHttpDecoder(Supplier<PeerHttpHandler> handler, TlsMismatchLog tlsMismatchLog) {
    this.handler = handler;
    this.tlsMismatchLog = tlsMismatchLog;
  }

  @Override
  protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
    if (responded) {
      in.skipBytes(in.readableBytes()); // an unexpected body
    } else if (in.getByte(in.readerIndex()) == 0) {
      context.pipeline().remove(this); // hands on what it has read
    } else if (in.getByte(in.readerIndex()) == TLS_HANDSHAKE) {
      responded = true;
      tlsMismatchLog.unexpectedTls(context);
      ChannelFuture _ = context.close();
    } else {
      int end = ByteBufUtil.indexOf(HEAD_END, in);
      if (end >= 0) {
        responded = true;
        respond(context, in.readCharSequence(end - in.readerIndex(), StandardCharsets.ISO_8859_1).toString());
      } else if (in.readableBytes() > Limits.HTTP_HEAD_BYTES_MAX) {
        ChannelFuture _ = context.close();
      }
    }
  }

  private void respond(ChannelHandlerContext context, String head) {
    Matcher request = REQUEST.matcher(head.lines().findFirst().orElse(""));
    if (!request.matches()) {
      ChannelFuture _ = context.close();
      return;
    }
    boolean withBody = !request.group(1).equals("HEAD");
    var _ = handler.get().handle(request.group(1), request.group(2))
        .whenComplete((response, failed) -> send(context, response, withBody));
  }

  private static void send(ChannelHandlerContext context, @Nullable Response response, boolean withBody) {
    if (response == null) {
      ChannelFuture _ = context.close();
      return;
    }
    StringBuilder head = new StringBuilder("HTTP/1.1 ").append(response.status()).append("\r\n");
    new TreeMap<>(response.headers()).forEach((name, value) -> head.append(name).append(": ").append(value)
        .append("\r\n"));
    head.append("Content-Length: ").append(response.body().size()).append("\r\nConnection: close\r\n\r\n");
    ByteBuf headBytes = Unpooled.copiedBuffer(head, StandardCharsets.ISO_8859_1);
    ByteBuf whole = withBody ? Unpooled.wrappedBuffer(headBytes, Unpooled.wrappedBuffer(response.body().array()))
        : headBytes;
    ChannelFuture _ = context.writeAndFlush(whole).addListener(ChannelFutureListener.CLOSE);
  }
}
