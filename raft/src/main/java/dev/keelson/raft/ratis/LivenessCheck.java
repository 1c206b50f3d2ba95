package dev.keelson.raft.ratis;

import dev.keelson.base.time.Time;
import dev.keelson.raft.FaultHandler;
import dev.keelson.raft.wire.Links;
import java.time.Duration;

/**
 * Detects that Ratis has stopped by itself, which it does without notice when it cannot read its log. Only the
 * replica's loop calls it.
 *
 * <p>It also stops when the cluster has removed this member. That is not a fault, and the other members confirm it when
 * asked.
 */
final class LivenessCheck {
  private static final Duration PEER_RESPONSE_TIMEOUT = Duration.ofSeconds(3);

  private final Time time;
  private final Links links;
  private final FaultHandler faults;
  private boolean stopped;
  private boolean down;
  private long downSinceNanos;

  LivenessCheck(Time time, Links links, FaultHandler faults) {
    this.time = time;
    this.links = links;
    this.faults = faults;
  }

  /** Must be called regularly. */
  void tick(boolean alive) {
    if (alive || stopped) {
      return;
    }
    if (!down) {
      down = true;
      downSinceNanos = time.monotonicNanos();
      links.probe();
    } else if (time.monotonicNanos() - downSinceNanos > PEER_RESPONSE_TIMEOUT.toNanos()) {
      stopped = true;
      faults.fault("the Raft log has stopped", new IllegalStateException("it cannot be read or written; see the"
          + " preceding log lines for the cause. Restart this member: it will recover or report the damaged file"));
    }
  }

  /** From now on, a stop of Ratis is expected. */
  void stop() {
    stopped = true;
  }
}
