package dev.keelson.orchestrator.server;

import dev.keelson.orchestrator.status.Details;
import dev.keelson.orchestrator.status.Reason;
import dev.keelson.orchestrator.status.Refusal;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.BooleanSupplier;

/**
 * Rejects resource requests from other processes while this server's store is known to be outdated, so that clients
 * switch to another server. Otherwise their watches and cached reads would silently stay stale. Health and status
 * endpoints stay available. Thread-safe.
 */
public final class Suspension {
  /** The least time between disconnects. They are needed because a client retries on the same connection. */
  private static final Duration DISCONNECT_PERIOD = Duration.ofSeconds(5);

  private final InstantSource clock;
  private volatile BooleanSupplier isSuspended = () -> false;
  private volatile Runnable disconnect = () -> { };
  private volatile Instant lastDisconnect = Instant.EPOCH;

  Suspension(InstantSource clock) {
    this.clock = clock;
  }

  /** Sets the condition, which is evaluated for each request. */
  public void suspendWhile(BooleanSupplier condition) {
    isSuspended = condition;
  }

  /**
   * Ends watches, and closes each connection after its requests. Does not wait. Does nothing if that has just been
   * done and no request was served since, because it would only break the connections of health checks.
   */
  public void disconnectClients() {
    if (Duration.between(lastDisconnect, clock.instant()).abs().compareTo(DISCONNECT_PERIOD) > 0) {
      lastDisconnect = clock.instant();
      disconnect.run();
    }
  }

  void disconnectWith(Runnable action) {
    disconnect = action;
  }

  /** Throws a refusal if the server is suspended. */
  void check() {
    if (!isSuspended.getAsBoolean()) {
      if (!lastDisconnect.equals(Instant.EPOCH)) {
        lastDisconnect = Instant.EPOCH;
      }
      return;
    }
    disconnectClients();
    throw new Refusal(Reason.SERVICE_UNAVAILABLE, "this server has stepped aside, because it is short of disk space;"
        + " use another server, or free space until it has 256 MiB", Details.NONE.retryAfter(1));
  }
}
