package dev.keelson.orchestrator.flow;

import dev.keelson.base.time.SystemTime;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import java.time.Duration;

/** A timer on the system's clock. The worker "flow-control" runs the tasks, and starts with the first one. */
public final class TimerThread implements FlowClock, AutoCloseable {
  private final long origin = SystemTime.CLOCK.monotonicNanos();
  private final Worker worker = Workers.SYSTEM.named("flow-control").onPlatformThread().build();

  @Override
  public long nanos() {
    return SystemTime.CLOCK.monotonicNanos() - origin;
  }

  @Override
  public Runnable after(long nanos, Runnable task) {
    worker.start();
    var timer = worker.after(Duration.ofNanos(nanos), task::run);
    return timer::cancel;
  }

  @Override
  public void close() {
    worker.cancel();
  }
}
