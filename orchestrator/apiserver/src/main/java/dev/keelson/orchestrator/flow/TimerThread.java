package dev.keelson.orchestrator.flow;

import dev.keelson.base.time.SystemTime;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** A timer on the system's clock. Its thread starts with the first task. */
public final class TimerThread implements Time, AutoCloseable {
  private final long origin = SystemTime.CLOCK.monotonicNanos();
  private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(
      1, Thread.ofPlatform().daemon().name("flow control").factory(), new ThreadPoolExecutor.DiscardPolicy());

  public TimerThread() {
    timer.setRemoveOnCancelPolicy(true);
  }

  @Override
  public long nanos() {
    return SystemTime.CLOCK.monotonicNanos() - origin;
  }

  @Override
  public Runnable after(long nanos, Runnable task) {
    var scheduled = timer.schedule(task, nanos, TimeUnit.NANOSECONDS);
    return () -> scheduled.cancel(false);
  }

  @Override
  public void close() {
    timer.shutdownNow();
  }
}
