package dev.keelson.orchestrator.client.election;

import java.time.Duration;

/**
 * The intervals of an election. A leader that cannot renew its lease stops before others may take over, provided that
 * all clocks run at about the same speed. Their absolute time does not matter.
 *
 * @param lease others wait this long after they last saw the leader renew
 * @param renewDeadline a leader that cannot renew for this long steps down
 * @param retry the pause between attempts
 */
public record ElectionTimes(Duration lease, Duration renewDeadline, Duration retry) {
  /** The Kubernetes defaults. */
  public static final ElectionTimes DEFAULT =
      new ElectionTimes(Duration.ofSeconds(15), Duration.ofSeconds(10), Duration.ofSeconds(2));

  public ElectionTimes {
    if (lease.compareTo(renewDeadline) <= 0 || renewDeadline.compareTo(retry) <= 0) {
      throw new IllegalArgumentException("expected lease duration > renew deadline > retry period, but got "
          + lease + ", " + renewDeadline + ", " + retry);
    }
  }

  /** Returns the pause after a renewal: half the deadline, which leaves time to retry a failed renewal. */
  Duration renewal() {
    return renewDeadline.dividedBy(2);
  }
}
