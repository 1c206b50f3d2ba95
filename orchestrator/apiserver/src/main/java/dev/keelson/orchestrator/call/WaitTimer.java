package dev.keelson.orchestrator.call;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/**
 * The time that a request has spent in a queue or waiting for webhooks, which does not count against the server's
 * service level. Owned by the request's thread.
 */
public final class WaitTimer {
  private static final ScopedValue<WaitTimer> CURRENT = ScopedValue.newInstance();

  private final InstantSource clock;
  private Duration total = Duration.ZERO;
  private @Nullable Instant since;

  public WaitTimer(InstantSource clock) {
    this.clock = clock;
  }

  /** Serves the request on this thread. */
  public void bind(Runnable request) {
    ScopedValue.where(CURRENT, this).run(request);
  }

  /** Notes that this thread's request, if there is one, starts to wait. */
  public static void begin() {
    if (CURRENT.isBound()) {
      CURRENT.get().since = CURRENT.get().clock.instant();
    }
  }

  /** Notes the end of the wait. Has no effect if the request was not waiting. */
  public static void end() {
    if (CURRENT.isBound()) {
      CURRENT.get().stop();
    }
  }

  private void stop() {
    if (since != null) {
      total = total.plus(Duration.between(since, clock.instant()));
      since = null;
    }
  }

  public Duration total() {
    return total;
  }
}
