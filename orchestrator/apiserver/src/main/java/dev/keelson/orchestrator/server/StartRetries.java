package dev.keelson.orchestrator.server;

import dev.keelson.base.worker.Wait;
import dev.keelson.orchestrator.status.Refusal;
import java.time.Duration;
import java.util.ArrayList;

/**
 * Retries steps that several servers execute at the same time when a cluster starts. The later one may find unfinished
 * results (an allocated address whose service is not stored yet), or the store may have no leader yet.
 */
final class StartRetries {
  private static final Duration PAUSE = Duration.ofMillis(200);
  private static final int TRIES_MAX = 150;

  private StartRetries() {}

  /** Repeats a step while it is refused. Throws the last refusal if the attempts run out, or on an interrupt. */
  static void run(Runnable step) {
    var refusals = new ArrayList<Refusal>();
    try {
      var _ = Wait.forever().every(PAUSE).until(() -> {
        try {
          step.run();
          return true;
        } catch (Refusal refusal) {
          refusals.add(refusal);
          if (refusals.size() == TRIES_MAX) {
            throw refusal;
          }
          return false;
        }
      });
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw refusals.getLast();
    }
  }
}
