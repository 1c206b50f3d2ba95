package dev.keelson.agent.runtime.container;

import dev.keelson.agent.runtime.cri.CriFailure;
import dev.keelson.base.time.Backoff;
import dev.keelson.base.worker.Wait;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repeats a request to the container runtime, and gives up when the runtime keeps failing it. Time during which the
 * runtime is unreachable does not count: nothing else could proceed either, and the node reports that it is not ready.
 */
final class Retries {
  private static final Logger LOG = LoggerFactory.getLogger(Retries.class);
  private static final Backoff BACKOFF = new Backoff(Duration.ofMillis(200), Duration.ofSeconds(10));
  static final Duration RETRY_TIMEOUT = Duration.ofMinutes(1);

  /** Must be safe to repeat. */
  @FunctionalInterface
  interface Request {
    void run() throws CriFailure, InterruptedException;
  }

  private final InstantSource clock;

  Retries(InstantSource clock) {
    this.clock = clock;
  }

  /**
   * Returns when the request has succeeded, or its object no longer exists.
   *
   * @param what completes "Failed to ..."
   * @throws CriFailure the last failure, after {@link #RETRY_TIMEOUT}; it has been logged as an error
   */
  void untilSuccess(String what, Request request) throws CriFailure, InterruptedException {
    var attempts = new Attempts();
    Wait.forever().backingOff(BACKOFF).until(() -> attempts.succeeds(what, request));
  }

  /** Counts the failures of one request. */
  private final class Attempts {
    private int failures;
    private Optional<Instant> failingSince = Optional.empty();

    boolean succeeds(String what, Request request) throws CriFailure, InterruptedException {
      try {
        request.run();
        return true;
      } catch (CriFailure failed) {
        if (failed.isNotFound()) {
          return true;
        }
        failures++;
        var now = clock.instant();
        failingSince = failed.isUnavailable() ? Optional.empty() : Optional.of(failingSince.orElse(now));
        if (failingSince.filter(since -> !now.isBefore(since.plus(RETRY_TIMEOUT))).isPresent()) {
          LOG.error("Failed to {} after {} attempts: {}", what, failures, failed.text());
          throw failed;
        }
        LOG.info("Failed to {}; will retry: {}", what, failed.text());
        return false;
      }
    }
  }
}
