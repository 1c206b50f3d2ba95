package dev.keelson.serving.http.h2;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2ConnectionDecoder;
import io.netty.handler.codec.http2.Http2ConnectionEncoder;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import io.netty.handler.codec.http2.Http2Exception;
import io.netty.handler.codec.http2.Http2Headers;
import io.netty.handler.codec.http2.Http2LocalFlowController;
import io.netty.handler.codec.http2.Http2Settings;
import io.netty.handler.codec.http2.Http2Stream;
import io.netty.util.concurrent.Future;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * One HTTP/2 connection: incoming frames arrive through {@link FrameDispatcher}, outgoing ones are written by the
 * methods here, and flushed once per iteration of the event loop. That loop owns all state.
 */
public final class Session extends Http2ConnectionHandler {
  private static final long KEEPALIVE_PING = 0x6b_65_65_6c_73_6f_6e_21L;

  private final FrameDispatcher frames;
  private final SessionSettings limits;
  private final PingStrikes strikes;
  private final ConnectionBudget budget;
  private final AtomicLong unsentBytes = new AtomicLong();
  private @Nullable ChannelHandlerContext context;
  private @Nullable KeepAlive keepAlive;
  private @Nullable Future<?> stallCheck;
  private boolean reading;
  private boolean flushing;

  Session(
      Http2ConnectionDecoder decoder,
      Http2ConnectionEncoder encoder,
      Http2Settings settings,
      SessionSettings limits,
      PingStrikes strikes,
      StreamRouter router) {
    super(decoder, encoder, settings);
    this.limits = limits;
    this.budget = new ConnectionBudget(limits.requestBudget(), limits.outboxBudget(), this::scheduleStallCheck);
    this.strikes = strikes;
    this.frames = new FrameDispatcher(this, router);
    decoder.frameListener(frames);
  }

  /** Ends endless streams, sends GOAWAY, and closes the connection when all calls have ended. */
  public void drain(Duration grace) throws Exception {
    gracefulShutdownTimeoutMillis(grace.toMillis());
    connection().forEachActiveStream(stream -> {
      var reader = frames.reader(stream);
      if (reader != null) {
        reader.drain();
      }
      return true;
    });
    close(context(), context().newPromise()); // GOAWAY, then waits for the streams
  }

  @Override
  public void handlerAdded(ChannelHandlerContext context) throws Exception {
    this.context = context;
    super.handlerAdded(context);
    int more = Http2Limits.CONNECTION_WINDOW_BYTES - Http2Limits.CONNECTION_WINDOW_BYTES_INITIAL;
    windows().incrementWindowSize(connection().connectionStream(), more);
    keepAlive = new KeepAlive(context, this::ping, limits.keepAliveInterval(), limits.keepAliveTimeout());
    keepAlive.start();
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) throws Exception {
    reading = true;
    if (keepAlive != null) {
      keepAlive.received();
    }
    super.channelRead(context, message);
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext context) throws Exception {
    reading = false;
    super.channelReadComplete(context); // flushes
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) throws Exception {
    if (keepAlive != null) {
      keepAlive.stop();
    }
    if (stallCheck != null) {
      stallCheck.cancel(false);
    }
    super.channelInactive(context);
    budget.close();
  }

  /** Starts the timer that all requests of the connection share. Most requests arrive whole, and never need it. */
  private void scheduleStallCheck() {
    if (stallCheck == null) {
      long nanos = limits.arrivalMax().toNanos();
      stallCheck = context().executor().schedule(this::failStalledRequests, nanos, TimeUnit.NANOSECONDS);
    }
  }

  /** Fails the requests that began before the timer was set and are arriving too slowly. */
  private void failStalledRequests() {
    stallCheck = null;
    long before = context().executor().ticker().nanoTime() - limits.arrivalMax().toNanos();
    boolean lowMemory = limits.requestBudget().isLow();
    try {
      connection().forEachActiveStream(stream -> {
        var reader = frames.reader(stream);
        if (reader != null) {
          reader.failIfStalled(before, lowMemory);
        }
        return true;
      });
    } catch (Http2Exception failure) {
      onError(context(), false, failure);
    }
    if (budget.hasUnfinished()) {
      scheduleStallCheck();
    }
  }

  boolean isUnderPressure() {
    return limits.crowded().getAsBoolean();
  }

  ConnectionBudget budget() {
    return budget;
  }

  ChannelHandlerContext context() {
    return Objects.requireNonNull(context, "not yet in a pipeline");
  }

  ChannelFuture writeHeaders(int streamId, Http2Headers headers, boolean last) {
    strikes.sent();
    flushSoon();
    return encoder().writeHeaders(context(), streamId, headers, 0, last, context().newPromise());
  }

  ChannelFuture writeData(int streamId, ByteBuf data, boolean last) {
    flushSoon();
    int bytes = data.readableBytes();
    unsentBytes.setRelease(unsentBytes.getPlain() + bytes);
    return encoder().writeData(context(), streamId, data, 0, last, context().newPromise())
        .addListener(_ -> unsentBytes.setRelease(unsentBytes.getPlain() - bytes));
  }

  /** Returns the response bytes not yet written to the socket, mostly because of flow control. Thread-safe. */
  public long unsentBytes() {
    return unsentBytes.getAcquire();
  }

  void reset(int streamId, Http2Error error) {
    if (connection().stream(streamId) != null) {
      flushSoon();
      var _ = resetStream(context(), streamId, error.code(), context().newPromise());
    }
  }

  void consumed(Http2Stream stream, int bytes) {
    try {
      if (bytes > 0 && windows().consumeBytes(stream, bytes)) {
        flushSoon();
      }
    } catch (Http2Exception failure) {
      onError(context(), false, failure);
    }
  }

  /** Renews the connection's window by these bytes, but not the stream's. */
  void withhold(Http2Stream stream, int bytes) {
    setWindow(stream, windows().initialWindowSize(stream) - bytes);
    consumed(stream, bytes);
  }

  /** Raises the stream's window to its full size, which also returns the withheld bytes. */
  void widenWindow(Http2Stream stream) {
    setWindow(stream, Http2Limits.STREAM_WINDOW_BYTES_ADMITTED);
  }

  private void setWindow(Http2Stream stream, int bytes) {
    if (stream.state() == Http2Stream.State.CLOSED) {
      return;
    }
    try {
      windows().incrementWindowSize(stream, bytes - windows().initialWindowSize(stream));
      flushSoon();
    } catch (Http2Exception failure) {
      onError(context(), false, failure);
    }
  }

  private Http2LocalFlowController windows() {
    return connection().local().flowController();
  }

  /** Counts a ping that Netty has already acknowledged, and closes the connection after too many. */
  void pinged() {
    if (!strikes.pinged(context().executor().ticker().nanoTime())) {
      return;
    }
    var reason = ByteBufUtil.writeAscii(context().alloc(), "too_many_pings");
    int last = connection().remote().lastStreamCreated();
    goAway(context(), last, Http2Error.ENHANCE_YOUR_CALM.code(), reason, context().newPromise())
        .addListener(_ -> forceClose());
    context().flush();
  }

  /** Closes the connection without Netty's wait for open streams. */
  private void forceClose() {
    var _ = context().close();
  }

  private void ping() {
    var _ = encoder().writePing(context(), false, KEEPALIVE_PING, context().newPromise());
    context().flush();
  }

  /** While reading, the end of the read flushes anyway. Otherwise tasks that wait behind this one join the flush. */
  private void flushSoon() {
    if (!reading && !flushing) {
      flushing = true;
      context().executor().execute(this::flushNow);
    }
  }

  private void flushNow() {
    flushing = false;
    flush(context());
  }
}
