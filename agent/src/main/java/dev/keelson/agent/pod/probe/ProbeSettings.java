package dev.keelson.agent.pod.probe;

import dev.keelson.orchestrator.types.core.v1.Probe;
import java.time.Duration;
import java.util.Optional;

/**
 * The timing and thresholds of a probe.
 *
 * @param delay from the container's start to the first time
 * @param successes so many good answers after a bad one make it well
 * @param failures so many bad ones after a good one make it ill
 * @param grace how long it has to end once it was given up; empty for as long as its pod says
 */
record ProbeSettings(
    ProbeKind kind, Duration delay, Duration period, Duration timeout, int successes, int failures,
    Optional<Duration> grace) {
  private static final int PERIOD_USUAL = 10;
  private static final int FAILURES_USUAL = 3;

  /** Of a container's {@code livenessProbe} ...; what is not set is as in Kubernetes. */
  static ProbeSettings of(ProbeKind kind, Probe spec) {
    var grace = spec.terminationGracePeriodSeconds();
    return new ProbeSettings(kind, seconds(spec.initialDelaySeconds(), 0), seconds(spec.periodSeconds(), PERIOD_USUAL),
        seconds(spec.timeoutSeconds(), 1), number(spec.successThreshold(), 1),
        number(spec.failureThreshold(), FAILURES_USUAL),
        grace.isPresent() ? Optional.of(Duration.ofSeconds(Math.clamp(grace.getAsLong(), 0, Integer.MAX_VALUE)))
            : Optional.empty());
  }

  private static Duration seconds(int value, int usual) {
    return Duration.ofSeconds(number(value, usual));
  }

  /** The API takes a zero for nothing said, except for the delay, whose usual value it is. */
  private static int number(int value, int usual) {
    return value > 0 ? value : usual;
  }
}
