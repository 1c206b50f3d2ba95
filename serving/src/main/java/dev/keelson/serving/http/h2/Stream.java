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
  /** What a client can send before {@link #widen}. */
  public static final int FIRST_BYTES_MAX = Http2Limits.STREAM_WINDOW_BYTES;

  private final Session session;
  private final Http2Stream stream;

  Stream(Session session, Http2Stream stream) {
    this.session = session;
    this.stream = stream;
  }

  /** The owner of this stream. */
  public EventLoop loop() {
    return session.context().channel().eventLoop();
  }

  public ByteBufAllocator allocator() {
    return session.context().alloc();
  }

  /** What this stream and its neighbours hold together. */
  public ConnectionBudget budget() {
    return session.budget();
  }

  /** Whether so much waits for slow clients that nothing should be made ahead. */
  public boolean isCrowded() {
    return session.isCrowded();
  }

  public SocketAddress remoteAddress() {
    return session.context().channel().remoteAddress();
  }

  /** Empty without a TCP connection. */
  public Optional<AcceptedSocket> socket() {
    return AcceptedSocket.of(session.context().channel());
  }

  /** Null without TLS. */
  public @Nullable SSLSession tlsSession() {
    var tls = session.context().pipeline().get(SslHandler.class);
    return tls == null ? null : tls.engine().getSession();
  }

  /** Monotonic. */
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
  public void reset(Http2Error why) {
    session.reset(stream.id(), why);
  }

  /** Gives bytes that came in back to the client's window. */
  public void consumed(int bytes) {
    session.consumed(stream, bytes);
  }

  /** Gives bytes that came in back to other streams only: this one's client waits until {@link #widen}. */
  public void withhold(int bytes) {
    session.withhold(stream, bytes);
  }

  /** The client may send on, and more at a time than in the beginning. */
  public void widen() {
    session.widen(stream);
  }
}
