package dev.keelson.agent.fencing;

import dev.keelson.agent.node.readiness.Worker;
import dev.keelson.orchestrator.fencing.Fencing;
import java.time.Duration;
import java.util.List;

/**
 * Repeats the steps of fencing while the node has fenced pods. Each has its own thread, because a slow webhook must not
 * delay a renewal, nor a dead server the restart of the guard.
 */
public final class FencingWorkers implements AutoCloseable {
  /** Short enough to replace a dead guard before its watchdog resets the machine. */
  private static final Duration PERIOD = Duration.ofSeconds(1);

  private final List<Thread> threads;

  private FencingWorkers(List<Thread> threads) {
    this.threads = threads;
  }

  public static FencingWorkers start(FencedPods pods, Runnable renewLease) {
    return new FencingWorkers(List.of(repeat(pods, "renew the fencing lease", Fencing.RENEWAL_PERIOD, renewLease),
        repeat(pods, "claim fenced pods", PERIOD, pods::claimAll),
        repeat(pods, "update the fencing guard", PERIOD, pods::updateGuard)));
  }

  private static Thread repeat(FencedPods pods, String what, Duration pause, Runnable step) {
    var thread = Worker.thread(what, () -> {
      try {
        while (true) {
          pods.awaitAny();
          Worker.attempt(what, step);
          Thread.sleep(pause);
        }
      } catch (InterruptedException ending) {
        Thread.currentThread().interrupt();
      }
    });
    thread.start();
    return thread;
  }

  /** The guard keeps running. */
  @Override
  public void close() {
    threads.forEach(Thread::interrupt);
  }
}
