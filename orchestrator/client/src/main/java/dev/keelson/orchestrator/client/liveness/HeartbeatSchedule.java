package dev.keelson.orchestrator.client.liveness;

import java.time.Duration;
import java.time.Instant;

/**
 * Decides when a node sends heartbeats. In a small cluster it uses kubelet's intervals. In a large one it reports less
 * often, and at the same instant as a hundred others, so that the servers store their Leases together. Nodes whose
 * clocks disagree only lose that saving.
 *
 * @param nodes the size of the cluster
 */
public record HeartbeatSchedule(int nodes) {
  public static final int SMALL_NODES_MAX = 50;
  public static final HeartbeatSchedule SMALL = new HeartbeatSchedule(1);
  private static final int NODES_PER_SLOT = 100;
  private static final Duration SMALL_PERIOD = Duration.ofSeconds(10);
  /** Just below the fencing lease, so that a node's first fenced pod need not wait for a renewal. */
  private static final Duration LARGE_PERIOD = Duration.ofSeconds(27);

  public boolean isLarge() {
    return nodes > SMALL_NODES_MAX;
  }

  public Duration period() {
    return isLarge() ? LARGE_PERIOD : SMALL_PERIOD;
  }

  /** The Lease's {@code leaseDurationSeconds}: kubelet's, or the grace period of the node controller. */
  public int leaseSeconds() {
    return isLarge() ? 50 : 40;
  }

  /** How often an unchanged status is written. Every agent watches all nodes, so it costs their number squared. */
  public Duration statusPeriod() {
    return isLarge() ? Duration.ofHours(1) : Duration.ofMinutes(5);
  }

  /** The time until the node's next heartbeat; positive, and at most one period. */
  public Duration untilNext(String node, Instant now) {
    if (!isLarge()) {
      return SMALL_PERIOD;
    }
    long period = LARGE_PERIOD.toMillis();
    long slots = Math.clamp(nodes / NODES_PER_SLOT, 1, LARGE_PERIOD.toSeconds());
    long offset = Math.floorMod(node.hashCode(), slots) * period / slots;
    return Duration.ofMillis(period - Math.floorMod(now.toEpochMilli() - offset, period));
  }
}
