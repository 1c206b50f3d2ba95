package dev.keelson.agent.network.proxy;

import java.time.Duration;
import java.time.Instant;

/**
 * Limits how often the rules of Services are written. Each round starts programs on every node, so a large rollout must
 * not cause one for each pod. A few changes in a row, as when one pod replaces another, are written at once. Only the
 * proxy's worker uses it.
 */
final class SyncRateLimiter {
  /** The default of kube-proxy's minSyncPeriod. */
  static final Duration PERIOD = Duration.ofSeconds(1);
  /** How many rounds may follow each other without a pause, after a quiet time. */
  static final int BURST = 10;

  /** When the rounds so far would have ended, had each taken one period. */
  private Instant busyUntil = Instant.MIN;

  /** Counts a round, and returns how long to collect changes before the next. */
  Duration pauseAfterRound(Instant now) {
    var backlog = busyUntil.isAfter(now) ? Duration.between(now, busyUntil).plus(PERIOD) : PERIOD;
    var pause = backlog.minus(PERIOD.multipliedBy(BURST - 1));
    if (pause.compareTo(PERIOD) > 0) { // the clock was set back
      busyUntil = now.plus(PERIOD.multipliedBy(BURST));
      return PERIOD;
    }
    busyUntil = now.plus(backlog);
    return pause.isNegative() ? Duration.ZERO : pause;
  }
}
