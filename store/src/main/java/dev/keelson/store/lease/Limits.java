package dev.keelson.store.lease;

import java.time.Duration;

/** The limits of lease expiry, which are the same as etcd's. */
final class Limits {
  /** The highest rate of expiries, each of which is a separate command. */
  static final int LEASE_EXPIRIES_PER_SECOND_MAX = 1_000;

  /** The delay before an unapplied revocation or a failed checkpoint is proposed again. */
  static final Duration EXPIRED_RETRY = Duration.ofSeconds(3);

  /** The period of checkpoints. Shorter leases get none, because a leader change extends them by less than this. */
  static final Duration CHECKPOINT_INTERVAL = Duration.ofMinutes(5);

  private Limits() {}
}
