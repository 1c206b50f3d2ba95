package dev.keelson.serving.http.h2;

import io.netty.channel.ChannelHandlerContext;
import io.netty.util.concurrent.Future;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Pings an idle client, and closes the connection if it does not respond. Only its event loop uses it. */
final class KeepAlive {
  private final ChannelHandlerContext context;
  private final Runnable ping;
  private final long intervalNanos;
  private final long timeoutNanos;
  private long receivedNanos;
  private boolean waiting;
  private @Nullable Future<?> next;

  KeepAlive(ChannelHandlerContext context, Runnable ping, Duration interval, Duration timeout) {
    this.context = context;
    this.ping = ping;
    this.intervalNanos = interval.toNanos();
    this.timeoutNanos = timeout.toNanos();
  }

  /** As in etcd, an interval or a timeout of zero turns the pings off. */
  void start() {
    received();
    if (intervalNanos > 0 && timeoutNanos > 0) {
      checkAfter(intervalNanos);
    }
  }

  void stop() {
    if (next != null) {
      next.cancel(false);
    }
  }

  void received() {
    receivedNanos = now();
    waiting = false;
  }

  private void checkAfter(long inNanos) {
    next = context.executor().schedule(this::check, inNanos, TimeUnit.NANOSECONDS);
  }

  private void check() {
    if (waiting) {
      var _ = context.close();
      return;
    }
    long silentNanos = now() - receivedNanos;
    if (silentNanos < intervalNanos) {
      checkAfter(intervalNanos - silentNanos);
      return;
    }
    waiting = true;
    ping.run();
    checkAfter(timeoutNanos);
  }

  private long now() {
    return context.executor().ticker().nanoTime();
  }
}
