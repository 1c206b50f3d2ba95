package dev.keelson.agent.runtime.container;

import dev.keelson.agent.runtime.cri.CriFailure;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Repeats tasks until they succeed, however long the runtime is unavailable. */
final class Retries {
  private static final Logger LOG = LoggerFactory.getLogger(Retries.class);
  private static final Duration PAUSE_MIN = Duration.ofMillis(200);
  private static final Duration PAUSE_MAX = Duration.ofSeconds(10);

  /** May be done twice. */
  @FunctionalInterface
  interface Duty {
    void run() throws CriFailure;
  }

  private Retries() {}

  /** Returns when it is done, or when there is nothing left to do it to. */
  static void until(String what, Duty duty) throws InterruptedException {
    for (var pause = PAUSE_MIN; ; pause = longer(pause)) {
      try {
        duty.run();
        return;
      } catch (CriFailure failed) {
        if (failed.isNotFound()) {
          return;
        }
        LOG.info("cannot {} yet: {}", what, failed.text());
        Thread.sleep(pause);
      }
    }
  }

  private static Duration longer(Duration pause) {
    var doubled = pause.multipliedBy(2);
    return doubled.compareTo(PAUSE_MAX) > 0 ? PAUSE_MAX : doubled;
  }
}
