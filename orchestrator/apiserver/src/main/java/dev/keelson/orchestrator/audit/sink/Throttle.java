package dev.keelson.orchestrator.audit.sink;

import dev.keelson.orchestrator.audit.sink.SinkSettings.Throttling;
import java.time.Duration;
import java.time.Instant;

/** A token bucket for batches. Only the sink's worker uses it. */
final class Throttle {
  private final Throttling settings;
  private double tokens;
  private Instant lastRefill = Instant.EPOCH;

  Throttle(Throttling settings) {
    this.settings = settings;
    this.tokens = settings.burst();
  }

  /** Takes a token, and returns how long to wait for it. */
  Duration take(Instant now) {
    if (!settings.enabled()) {
      return Duration.ZERO;
    }
    double seconds = Math.max(0, Duration.between(lastRefill, now).toMillis() / 1e3);
    lastRefill = now;
    tokens = Math.min(settings.burst(), tokens + seconds * settings.qps()) - 1;
    return Duration.ofMillis(Math.round(Math.max(0, -tokens) / settings.qps() * 1e3));
  }
}
