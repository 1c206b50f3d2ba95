package dev.keelson.serving.http.connection;

import dev.keelson.serving.http.h2.RequestBudget;
import dev.keelson.serving.http.h2.StallDetector;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.util.concurrent.Future;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Closes the connection of a client that starts a request and does not finish it in time. It is the first handler of
 * the pipeline. The timer starts when the bytes of a read do not complete a request, and {@link #stop} stops it, so
 * a request that arrives as a whole, as most do, needs no timer. Idle clients are not affected. Only the connection's
 * event loop uses it.
 */
public final class RequestReadTimer extends ChannelInboundHandlerAdapter {
  private final long timeoutNanos;
  private final RequestBudget budget;
  private final StallDetector pace = new StallDetector();
  private boolean begun;
  private @Nullable Future<?> timer;

  public RequestReadTimer(Duration timeout, RequestBudget budget) {
    this.timeoutNanos = timeout.toNanos();
    this.budget = budget;
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    begun = true;
    pace.received(((ByteBuf) message).readableBytes());
    context.fireChannelRead(message);
  }

  @Override
  public void channelReadComplete(ChannelHandlerContext context) {
    if (begun) {
      start(context);
    }
    context.fireChannelReadComplete();
  }

  @Override
  public void handlerRemoved(ChannelHandlerContext context) {
    stop();
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    stop();
    context.fireChannelInactive();
  }

  /** Starts the timer unless it is running. Callers use it for bytes that were read earlier and are parsed only now. */
  public void start(ChannelHandlerContext context) {
    if (timer == null) {
      pace.begin(now(context));
      schedule(context);
    }
  }

  private void schedule(ChannelHandlerContext context) {
    timer = context.executor().schedule(() -> check(context), timeoutNanos, TimeUnit.NANOSECONDS);
  }

  private void check(ChannelHandlerContext context) {
    long now = now(context);
    if (pace.isStalled(now, now, budget.isLow())) {
      var _ = context.close();
    } else {
      schedule(context);
    }
  }

  private static long now(ChannelHandlerContext context) {
    return context.executor().ticker().nanoTime();
  }

  /** Stops the timer, because no request is incomplete. */
  public void stop() {
    begun = false;
    if (timer != null) {
      timer.cancel(false);
      timer = null;
    }
  }
}
