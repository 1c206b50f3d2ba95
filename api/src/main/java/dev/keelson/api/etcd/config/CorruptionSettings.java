package dev.keelson.api.etcd.config;

import java.time.Duration;
import java.util.Optional;

/**
 * When a member compares the hash of its keys with those of the others.
 *
 * @param initial whether it does so before it serves clients
 * @param interval the time between periodic checks; zero for none, and empty if the operator has not chosen
 * @param compactionInterval how often to poll for a new compaction, which triggers a check; zero for never
 * @param stops whether a member that differs from the majority stops, instead of raising the alarm
 */
public record CorruptionSettings(
    boolean initial, Optional<Duration> interval, Duration compactionInterval, boolean stops) {
  private static final String INTERVAL = "corrupt-check-time";
  private static final String COMPACTION_INTERVAL = "compact-hash-check-time";
  private static final Duration SERVER_INTERVAL = Duration.ofHours(1);

  static CorruptionSettings read(FlagValues values, FeatureGates gates) throws ConfigException {
    // Release 0.2.0 started with any duration, so none is refused.
    var interval = values.positiveDurationOrDefault(INTERVAL);
    boolean afterCompactions = values.bool("compact-hash-check-enabled") || gates.compactHashCheck();
    var compactionInterval = afterCompactions ? values.positiveDurationOrDefault(COMPACTION_INTERVAL) : Duration.ZERO;
    return new CorruptionSettings(values.bool("initial-corrupt-check") || gates.initialCorruptCheck(),
        Optional.of(interval).filter(_ -> values.isGiven(INTERVAL)), compactionInterval, false);
  }

  /** A Kubernetes server checks by default. If it can repair itself, it does so instead of raising the alarm. */
  CorruptionSettings forServer(boolean repairs) {
    return new CorruptionSettings(
        initial, Optional.of(interval.orElse(SERVER_INTERVAL)), compactionInterval, repairs);
  }
}
