package dev.keelson.orchestrator.client.election;

import java.time.Duration;

/**
 * The intervals of an election. A leader that cannot renew its lease stops before others may take over, provided that
 * all clocks run at about the same speed. Their absolute time does not matter.
 *
 * @param lease others wait this long after they last saw the leader renew
 * @param renewDeadline a leader that could not renew for so long is none any more
 * @param retry the pause between attempts
 */
public record ElectionTimes(Duration lease, Duration renewDeadline, Duration retry) {
  /** What Kubernetes' programs have by default. */
  public static final ElectionTimes USUAL =
      new ElectionTimes(Duration.ofSeconds(15), Duration.ofSeconds(10), Duration.ofSeconds(2));

  public ElectionTimes {
    if (lease.compareTo(renewDeadline) <= 0 || renewDeadline.compareTo(retry) <= 0) {
      throw new IllegalArgumentException("expected lease duration > renew deadline > retry period, but got "
          + lease + ", " + renewDeadline + ", " + retry);
    }
  }

  /** How long a leader rests after it has renewed: half the deadline, so that it can fail and try again. */
  Duration renewal() {
    return renewDeadline.dividedBy(2);
  }
}
