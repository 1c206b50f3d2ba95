package dev.keelson.agent.pod.probe;

import dev.keelson.orchestrator.types.core.v1.Probe;
import java.time.Duration;
import java.util.Optional;

/**
 * The timing and thresholds of a probe.
 *
 * @param delay the time from the container's start to the first probe
 * @param successes the success threshold
 * @param failures the failure threshold
 * @param grace the termination grace period after a failure; empty for that of the pod
 */
record ProbeSettings(
    ProbeKind kind, Duration delay, Duration period, Duration timeout, int successes, int failures,
    Optional<Duration> grace) {
  private static final int DEFAULT_PERIOD = 10;
  private static final int DEFAULT_FAILURES = 3;

  /** Reads a probe's spec, with the defaults of Kubernetes for unset fields. */
  static ProbeSettings of(ProbeKind kind, Probe spec) {
    var grace = spec.terminationGracePeriodSeconds();
    return new ProbeSettings(kind, seconds(spec.initialDelaySeconds(), 0),
        seconds(spec.periodSeconds(), DEFAULT_PERIOD), seconds(spec.timeoutSeconds(), 1),
        orDefault(spec.successThreshold(), 1), orDefault(spec.failureThreshold(), DEFAULT_FAILURES),
        grace.isPresent() ? Optional.of(Duration.ofSeconds(Math.clamp(grace.getAsLong(), 0, Integer.MAX_VALUE)))
            : Optional.empty());
  }

  private static Duration seconds(int value, int fallback) {
    return Duration.ofSeconds(orDefault(value, fallback));
  }

  /** The API treats zero as unset. */
  private static int orDefault(int value, int fallback) {
    return value > 0 ? value : fallback;
  }
}
