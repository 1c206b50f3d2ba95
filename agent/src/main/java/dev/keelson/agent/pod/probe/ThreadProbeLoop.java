package dev.keelson.agent.pod.probe;

import dev.keelson.base.worker.Next;
import dev.keelson.base.worker.Threads;
import dev.keelson.base.worker.Worker;
import dev.keelson.base.worker.Workers;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Consumer;

/** A {@link ProbeLoop} whose owner is the worker "probes". Each running probe has a virtual thread. */
final class ThreadProbeLoop implements ProbeLoop {
  private final InstantSource clock;
  private final Worker owner = Workers.SYSTEM.named("probes").onPlatformThread().start(Next::idle);

  ThreadProbeLoop(InstantSource clock) {
    this.clock = clock;
  }

  @Override
  public Instant now() {
    return clock.instant();
  }

  @Override
  public void post(Runnable task) {
    after(Duration.ZERO, task);
  }

  @Override
  public Pending after(Duration delay, Runnable task) {
    var timer = owner.after(delay, task::run);
    return timer::cancel;
  }

  @Override
  public Pending execute(ProbeHandler handler, Consumer<ProbeResult> onResult) {
    var thread = Threads.start("probe", () -> {
      try {
        var result = handler.executeSafely();
        post(() -> onResult.accept(result));
      } catch (InterruptedException cancelled) {
        Thread.currentThread().interrupt();
      }
    });
    return thread::interrupt;
  }

  /** Does not wait for running probes, whose results are ignored. */
  @Override
  public void close() {
    owner.cancel();
  }
}
