package dev.keelson.api.etcd.lease;

import java.time.Duration;

/** The limits of the lease service; most are etcd's. */
final class Limits {
  /** The largest TTL whose nanoseconds fit in a long. */
  static final long TTL_SECONDS_MAX = 9_000_000_000L;

  /** The minimum interval between checks for expired leases. */
  static final Duration EXPIRY_PAUSE = Duration.ofMillis(500);

  /** Limits expiry to a thousand leases per second. */
  static final int EXPIRIES_PER_CHECK_MAX = 500;

  static final int REVOCATIONS_IN_FLIGHT_MAX = 16;

  /** The number of remaining TTLs in one log entry. */
  static final int CHECKPOINTS_PER_CHECK_MAX = 1_000;

  /** The limit per stream: enough to share a round trip to the leader, with little memory. */
  static final int RENEWALS_IN_FLIGHT_MAX = 32;

  private Limits() {}

  /** Returns etcd's minimum TTL, which lets a client renew a lease across a leader election. */
  static long ttlSecondsMin(Duration electionTimeout) {
    return Math.ceilDiv(electionTimeout.toMillis() * 3 / 2, 1_000);
  }
}
