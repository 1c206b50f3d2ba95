package dev.keelson.orchestrator.flow;

import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** The real clock. Its thread starts with the first task. */
public final class SystemTime implements Time, AutoCloseable {
  private final long origin = System.nanoTime();
  private final ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(
      1, Thread.ofPlatform().daemon().name("flow control").factory(), new ThreadPoolExecutor.DiscardPolicy());

  public SystemTime() {
    timer.setRemoveOnCancelPolicy(true);
  }

  @Override
  public long nanos() {
    return System.nanoTime() - origin;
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
