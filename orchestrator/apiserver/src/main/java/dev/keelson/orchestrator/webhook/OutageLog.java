package dev.keelson.orchestrator.webhook;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs one line when a server starts to fail and one when it works again, at most once a minute. Thread-safe. */
public final class OutageLog {
  private static final Logger LOG = LoggerFactory.getLogger(OutageLog.class);
  private static final Duration MIN_INTERVAL = Duration.ofMinutes(1);

  private final String server;
  private final InstantSource clock;
  private boolean isReported;
  private Instant quietUntil = Instant.MIN;

  public OutageLog(String server, InstantSource clock) {
    this.server = server;
    this.clock = clock;
  }

  public synchronized void failed(String cause, String consequence) {
    if (!isReported && !clock.instant().isBefore(quietUntil)) {
      isReported = true;
      quietUntil = clock.instant().plus(MIN_INTERVAL);
      LOG.warn("Requests to {} fail: {}; {}", server, cause, consequence);
    }
  }

  public synchronized void succeeded() {
    if (isReported) {
      isReported = false;
      LOG.info("Requests to {} succeed again", server);
    }
  }
}
