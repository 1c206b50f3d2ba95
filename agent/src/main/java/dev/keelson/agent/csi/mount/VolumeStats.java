package dev.keelson.agent.csi.mount;

import java.time.Instant;
import java.util.Optional;

/** What a driver reports about the usage of a volume. It may leave out either unit. */
public record VolumeStats(Instant time, Optional<Amounts> bytes, Optional<Amounts> inodes) {
  public record Amounts(long total, long available, long used) {
    /** Kubelet's metrics show zeros for a unit that is left out. */
    public static final Amounts UNKNOWN = new Amounts(0, 0, 0);
  }
}
