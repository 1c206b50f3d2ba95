package dev.keelson.serving.http.h2;

import dev.keelson.serving.http.AcceptedSocket;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.ChannelFuture;
import io.netty.channel.EventLoop;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.handler.ssl.SslHandler;
import java.net.SocketAddress;
import java.util.Optional;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * One HTTP/2 stream. All methods except {@link #loop} must be called on that loop. Data is sent at the end of an
 * iteration of the loop, so that several responses share a system call.
 */
public final class Stream {
  /** The number of bytes that a client can send before {@link #widenWindow}. */
  public static final int INITIAL_WINDOW_BYTES = Http2Limits.STREAM_WINDOW_BYTES;

  private final Session session;
  private final Http2Stream stream;

  Stream(Session session, Http2Stream stream) {
    this.session = session;
    this.stream = stream;
  }

  /** Returns the event loop that owns this stream. */
  public EventLoop loop() {
    return session.context().channel().eventLoop();
  }

  public ByteBufAllocator allocator() {
    return session.context().alloc();
  }

  /** Returns the memory budget that all streams of the connection share. */
  public ConnectionBudget budget() {
    return session.budget();
  }

  /** Whether slow clients have so much unread data that no response should be produced in advance. */
  public boolean isUnderPressure() {
    return session.isUnderPressure();
  }

  public SocketAddress remoteAddress() {
    return session.context().channel().remoteAddress();
  }

  /** Returns the socket; empty without a TCP connection. */
  public Optional<AcceptedSocket> socket() {
    return AcceptedSocket.of(session.context().channel());
  }

  /** Returns the TLS session, or null without TLS. */
  public @Nullable SSLSession tlsSession() {
    var tls = session.context().pipeline().get(SslHandler.class);
    return tls == null ? null : tls.engine().getSession();
  }

  /** Returns the time of the event loop's monotonic clock. */
  public long nanos() {
    return loop().ticker().nanoTime();
  }

  public ChannelFuture writeHeaders(Http2Headers headers, boolean last) {
    return session.writeHeaders(stream.id(), headers, last);
  }

  /** Takes over {@code data}. The future completes when the bytes have gone to the socket. */
  public ChannelFuture writeData(ByteBuf data, boolean last) {
    return session.writeData(stream.id(), data, last);
  }

  /** Ends both directions at once. Without effect on a stream that has ended. */
  public void reset(Http2Error error) {
    session.reset(stream.id(), error);
  }

  /** Returns received bytes to the flow control windows of the stream and the connection. */
  public void consumed(int bytes) {
    session.consumed(stream, bytes);
  }

  /** Returns received bytes to the connection's window only, so this stream stalls until {@link #widenWindow}. */
  public void withhold(int bytes) {
    session.withhold(stream, bytes);
  }

  /** Raises the stream's window from its initial to its full size. */
  public void widenWindow() {
    session.widenWindow(stream);
  }
}
