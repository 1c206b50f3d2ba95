package dev.keelson.orchestrator.program;

import dev.keelson.base.Causes;
import dev.keelson.base.worker.Workers;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks the certificates daily and when the clock has been set, because certificates issued under a wrong clock may be
 * invalid once it is corrected. The worker "key-renewal" owns all fields.
 */
final class KeyRenewal {
  private static final Logger LOG = LoggerFactory.getLogger(KeyRenewal.class);
  /** Certificates are renewed weeks before they expire. */
  private static final Duration PERIOD = Duration.ofDays(1);
  private static final Duration RETRY = Duration.ofMinutes(1);
  /** A tick only reads the clock. */
  private static final Duration TICK = Duration.ofSeconds(10);

  private final InstantSource clock;
  private final Check check;
  private Instant previous;
  private Instant due;

  /** Replaces the certificates that are missing, not valid yet or about to expire, and puts them to use. */
  @FunctionalInterface
  interface Check {
    void run() throws IOException;
  }

  /** Create it before the certificates are first read, so that it notices a change of the clock during the start. */
  KeyRenewal(InstantSource clock, Check check) {
    this.clock = clock;
    this.check = check;
    this.previous = clock.instant();
    this.due = previous.plus(PERIOD);
  }

  /** Closing the result stops the checks. */
  AutoCloseable start(Workers workers) {
    return workers.named("key-renewal").repeat(TICK, this::tick)::cancel;
  }

  void tick() {
    var now = clock.instant();
    if (now.isBefore(previous) || !now.isBefore(due)) {
      try {
        check.run();
        due = now.plus(PERIOD);
      } catch (IOException | RuntimeException failed) {
        LOG.warn("Failed to check and renew this server's certificates; will retry: {}", Causes.of(failed));
        due = now.plus(RETRY);
      }
    }
    previous = now;
  }
}
