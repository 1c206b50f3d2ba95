package dev.keelson.agent.pod.probe;

import dev.keelson.agent.pod.probe.ProbeResult.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * A {@link ProbeLoop} with one platform thread that sleeps between probes, and a virtual thread for each running probe.
 */
final class ThreadProbeLoop implements ProbeLoop {
  private static final Thread.Builder ASKERS = Thread.ofVirtual().name("probe-", 0);

  private final InstantSource clock;
  private final ScheduledThreadPoolExecutor owner =
      new ScheduledThreadPoolExecutor(1, Thread.ofPlatform().name("probes").daemon().factory());

  ThreadProbeLoop(InstantSource clock) {
    this.clock = clock;
    owner.setRemoveOnCancelPolicy(true);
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
    try {
      var planned = owner.schedule(() -> logged(task), delay.toNanos(), TimeUnit.NANOSECONDS);
      return () -> planned.cancel(false);
    } catch (RejectedExecutionException closed) {
      return () -> { };
    }
  }

  /** An executor keeps exceptions for the caller's Future, which is not used here. */
  private static void logged(Runnable task) {
    try {
      task.run();
    } catch (RuntimeException broken) {
      var thread = Thread.currentThread();
      thread.getUncaughtExceptionHandler().uncaughtException(thread, broken);
    }
  }

  @Override
  public Pending ask(ProbeHandler handler, Consumer<ProbeResult> onResult) {
    var asker = ASKERS.start(() -> {
      try {
        var answer = answer(handler);
        post(() -> onResult.accept(answer));
      } catch (InterruptedException unneeded) {
        Thread.currentThread().interrupt();
      }
    });
    return asker::interrupt;
  }

  /** A question that is broken must not end the probe: it is asked again, and an event says why. */
  private static ProbeResult answer(ProbeHandler handler) throws InterruptedException {
    try {
      return handler.ask();
    } catch (RuntimeException broken) {
      return new ProbeResult(Verdict.UNKNOWN, broken.toString());
    }
  }

  /** Does not wait for running probes, whose results are ignored. */
  @Override
  public void close() {
    owner.shutdownNow();
  }
}
