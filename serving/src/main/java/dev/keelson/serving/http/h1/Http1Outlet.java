package dev.keelson.serving.http.h1;

import dev.keelson.serving.http.LoopStream;
import dev.keelson.serving.http.h1.syntax.RequestHead;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import java.nio.charset.StandardCharsets;

/** Writes a streamed body on the event loop: as chunks, as plain bytes for HTTP/1.0, or not at all for HEAD. */
record Http1Outlet(ChannelHandlerContext context, RequestHead request, Runnable ended) implements LoopStream.Outlet {
  private static final byte[] LINE_END = {'\r', '\n'};
  private static final byte[] LAST_CHUNK = "0\r\n\r\n".getBytes(StandardCharsets.US_ASCII);

  static boolean isChunked(RequestHead request) {
    return !request.isHttp10() && !request.isHead();
  }

  @Override
  public ChannelFuture write(byte[] piece) {
    // An empty chunk would be the last one.
    return context.writeAndFlush(
        request.isHead() || piece.length == 0 ? Unpooled.EMPTY_BUFFER : request.isHttp10()
            ? Unpooled.wrappedBuffer(piece) : chunk(piece));
  }

  @Override
  public void end() {
    if (isChunked(request)) {
      var _ = context.write(Unpooled.wrappedBuffer(LAST_CHUNK), context.voidPromise());
    }
    ended.run();
  }

  @Override
  public void breakOff() {
    var _ = context.close();
  }

  /** Encodes a whole body as one chunk and the terminating chunk. */
  static ByteBuf onlyChunk(byte[] piece) {
    return Unpooled.wrappedBuffer(chunk(piece), Unpooled.wrappedBuffer(LAST_CHUNK));
  }

  private static ByteBuf chunk(byte[] piece) {
    var size = (Integer.toHexString(piece.length) + "\r\n").getBytes(StandardCharsets.US_ASCII);
    return Unpooled.wrappedBuffer(size, piece, LINE_END);
  }
}
