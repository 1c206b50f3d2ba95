package dev.keelson.orchestrator.controller.node;

import dev.keelson.orchestrator.fencing.Fencing;
import dev.keelson.orchestrator.types.coordination.v1.Lease;
import java.time.Duration;

/**
 * Counts down a node's fencing lease on the monotonic clock, from when a renewal was first seen. The node counts from
 * when it sent the renewal, which is earlier, so the two clocks need not agree on the time. One controller worker at a
 * time uses an instance.
 */
final class LeaseExpiry {
  /** A check that comes this late shows that the server was stalled, and may not have served renewals either. */
  private static final Duration STALL = Duration.ofSeconds(3);

  /** The time that a node gets to renew after an outage of the servers. */
  private static final Duration RENEWAL_GRACE = Duration.ofSeconds(10);

  private String renewal = "";
  private long seenNanos;
  private long dueNanos;
  private boolean expired;

  /** The time until the Lease may be revoked; zero if it may be now. */
  Duration remaining(Lease lease, long now) {
    if (!isCounting(lease)) {
      renewal = renewal(lease);
      seenNanos = now;
      dueNanos = now + Fencing.LEASE.plus(Fencing.MARGIN).toNanos();
      expired = false;
    } else if (!expired && now - dueNanos > STALL.toNanos()) {
      postpone(now);
    }
    expired = now - dueNanos >= 0;
    return expired ? Duration.ZERO : Duration.ofNanos(dueNanos - now);
  }

  /** Whether the Lease still has the renewal that is being counted down. */
  boolean isCounting(Lease lease) {
    return renewal.equals(renewal(lease));
  }

  /** Gives the node more time to renew. Call it only after the lease has expired. */
  void postpone(long now) {
    dueNanos = now + RENEWAL_GRACE.toNanos();
    expired = false;
  }

  Duration sinceRenewal(long now) {
    return Duration.ofNanos(now - seenNanos);
  }

  private static String renewal(Lease lease) {
    return lease.uid() + "/" + lease.spec().renewTimeText();
  }
}
