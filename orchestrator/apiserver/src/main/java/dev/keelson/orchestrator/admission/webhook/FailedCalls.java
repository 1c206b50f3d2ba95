package dev.keelson.orchestrator.admission.webhook;

import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;

/** Tracks this server's failed calls to one webhook since the webhook last responded. Thread-safe. */
public final class FailedCalls {
  private final InstantSource clock;
  private volatile Optional<Outage> outage = Optional.empty();

  /** The times of the first and the last failure, and the error of the last. */
  public record Outage(Instant first, Instant last, String error) {}

  FailedCalls(InstantSource clock) {
    this.clock = clock;
  }

  synchronized void add(String error) {
    var now = clock.instant();
    outage = Optional.of(new Outage(outage.map(Outage::first).orElse(now), now, error));
  }

  void clear() {
    outage = Optional.empty();
  }

  Optional<Outage> outage() {
    return outage;
  }
}
