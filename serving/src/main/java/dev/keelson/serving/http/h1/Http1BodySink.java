package dev.keelson.serving.http.h1;

import dev.keelson.serving.http.EventLoopResponseStream;
import dev.keelson.serving.http.h1.syntax.RequestHead;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import java.nio.charset.StandardCharsets;

/** Writes a streamed body on the event loop: as chunks, as plain bytes for HTTP/1.0, or not at all for HEAD. */
record Http1BodySink(ChannelHandlerContext context, RequestHead request, Runnable ended)
    implements EventLoopResponseStream.Sink {
  private static final byte[] LINE_END = {'\r', '\n'};
  private static final byte[] LAST_CHUNK = "0\r\n\r\n".getBytes(StandardCharsets.US_ASCII);

  static boolean isChunked(RequestHead request) {
    return !request.isHttp10() && !request.isHead();
  }

  @Override
  public ChannelFuture write(byte[] data) {
    // An empty chunk would be the last one.
    return context.writeAndFlush(
        request.isHead() || data.length == 0 ? Unpooled.EMPTY_BUFFER : request.isHttp10()
            ? Unpooled.wrappedBuffer(data) : chunk(data));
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
  static ByteBuf onlyChunk(byte[] data) {
    return Unpooled.wrappedBuffer(chunk(data), Unpooled.wrappedBuffer(LAST_CHUNK));
  }

  private static ByteBuf chunk(byte[] data) {
    var size = (Integer.toHexString(data.length) + "\r\n").getBytes(StandardCharsets.US_ASCII);
    return Unpooled.wrappedBuffer(size, data, LINE_END);
  }
}
