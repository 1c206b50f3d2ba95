package dev.keelson.agent.program;

import dev.keelson.base.worker.Threads;
import java.time.Duration;
import java.util.Arrays;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Limits the time of a step of the agent's exit. Giving up is safe, because the agent may be killed at any moment. */
final class StopStep {
  private static final Logger LOG = LoggerFactory.getLogger(StopStep.class);

  /** May block, even uninterruptibly. */
  @FunctionalInterface
  interface Work {
    void run() throws InterruptedException;
  }

  private StopStep() {}

  /** Waits for the work up to {@code limit}. A timeout is logged as "while {@code what}", with a stack trace. */
  static void run(String what, Duration limit, Work work) throws InterruptedException {
    var thread = Threads.startPlatform(what, () -> {
      try {
        work.run();
      } catch (InterruptedException timedOut) {
        Thread.currentThread().interrupt();
      }
    });
    if (!thread.join(limit)) {
      LOG.warn("Timed out after {} s while {}; exiting anyway. It waits at {}", limit.toSeconds(), what,
          Arrays.toString(thread.getStackTrace()));
      thread.interrupt();
    }
  }
}
