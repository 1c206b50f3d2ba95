package dev.keelson.orchestrator.session;

import dev.keelson.base.GoQuote;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs failed logins. Anybody can cause one and influence its text, so rate and length are limited. Thread-safe. */
final class OidcFailureLog {
  private static final Logger LOG = LoggerFactory.getLogger(OidcFailureLog.class);
  private static final int CHARACTERS_MAX = 500;
  private static final int PER_MINUTE_MAX = 20;

  private final InstantSource clock;
  private Instant minuteStart = Instant.EPOCH;
  private int logged;

  OidcFailureLog(InstantSource clock) {
    this.clock = clock;
  }

  synchronized void add(String cause) {
    var now = clock.instant();
    if (Duration.between(minuteStart, now).toMinutes() != 0) {
      minuteStart = now;
      logged = 0;
    }
    if (logged < PER_MINUTE_MAX) {
      logged++;
      LOG.warn("Single sign-on to the console failed: {}",
          GoQuote.quote(cause.substring(0, Math.min(cause.length(), CHARACTERS_MAX)).strip()));
    }
  }
}
