package dev.keelson.api.etcd.tree;

import java.time.Duration;

/** The limits of the expiry of v2 nodes. */
final class Limits {
  /** The minimum interval between sweeps, as in etcd, unless the last sweep left expired nodes. */
  static final Duration SWEEP_PAUSE = Duration.ofMillis(500);

  /** The maximum interval between clock checks while a node has a TTL, because the wall clock can jump. */
  static final Duration CLOCK_CHECK_PAUSE = Duration.ofSeconds(1);

  /** The number of nodes that one log entry removes. This blocks the applying thread for about 20 ms. */
  static final int SWEPT_NODES_MAX = 2_500;

  /** A listing up to this size is answered from memory; a larger one is read while it is sent. */
  static final long LISTING_HELD_BYTES_MAX = 1 << 20;

  private Limits() {}
}
