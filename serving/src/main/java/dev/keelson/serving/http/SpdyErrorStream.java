package dev.keelson.serving.http;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.handler.codec.spdy.SpdyFrameCodec;
import io.netty.handler.codec.spdy.SpdySynStreamFrame;
import io.netty.handler.codec.spdy.SpdyVersion;
import io.netty.util.ReferenceCountUtil;

/**
 * Finds out which of a SPDY client's streams is the error stream. The thread that copies the client's bytes calls
 * {@link #read}; the queries are thread-safe.
 */
public final class SpdyErrorStream implements AutoCloseable {
  /** Clients open their streams first, with a few hundred bytes. */
  private static final int SEARCHED_BYTES_MAX = 64 << 10;

  private final EmbeddedChannel decoder = new EmbeddedChannel(new SpdyFrameCodec(SpdyVersion.SPDY_3_1), new Stop());
  private int searched;
  private volatile int stream;

  /** Whether this is the error stream, as far as is known. */
  public boolean isErrorStream(int id) {
    return id != 0 && id == stream;
  }

  /** Returns the ID of the error stream, or 0 while it is unknown. */
  public int stream() {
    return stream;
  }

  /** Takes the next bytes of the client. */
  public void read(byte[] chunk, int length) {
    if (stream != 0 || searched >= SEARCHED_BYTES_MAX) {
      return;
    }
    searched += length;
    decoder.writeInbound(Unpooled.copiedBuffer(chunk, 0, length));
    for (var frame = decoder.readInbound(); frame != null; frame = decoder.readInbound()) {
      if (frame instanceof SpdySynStreamFrame opened && "error".equals(opened.headers().getAsString("streamtype"))) {
        stream = opened.streamId();
      }
      ReferenceCountUtil.release(frame);
    }
  }

  @Override
  public void close() {
    var _ = decoder.pipeline().close();
    decoder.releaseInbound();
  }

  /** Without it, Netty logs a stack trace for each malformed frame. */
  private final class Stop extends ChannelInboundHandlerAdapter {
    @Override
    public void exceptionCaught(ChannelHandlerContext context, Throwable malformed) {
      searched = SEARCHED_BYTES_MAX; // The runtime gets the same bytes, and refuses them.
    }
  }
}
